/** Takes a JDBC URL, a user and a password, and prints whether it can log in. */
void main(String[] args) {
  try (var connection = java.sql.DriverManager.getConnection(args[0], args[1], args[2])) {
    IO.println("connected");
  } catch (java.sql.SQLException error) {
    Throwable reason = error;
    while (reason.getCause() != null && !(reason instanceof javax.net.ssl.SSLException)) reason = reason.getCause();
    IO.println("refused: " + reason.getClass().getSimpleName());
  }
}
