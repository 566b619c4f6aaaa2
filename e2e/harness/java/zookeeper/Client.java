import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * The client of the fault suite. It creates a znode each second, and prints its number once that is confirmed.
 *
 * Since a start of Java is dear, it also reads for the suite: a line "ADDRESS [PROPERTY=VALUE…]" to port 9000 is answered with the znodes of that server.
 */
public class Client {
  private static final int SESSION_MILLIS = 30000;

  public static void main(String[] args) throws Exception {
    ServerSocket questions = new ServerSocket(9000, 5, InetAddress.getLoopbackAddress());
    new Thread(() -> answer(questions)).start();
    ZooKeeper session = null;
    for (long number = Long.parseLong(System.getenv("FIRST")); ; number++) {
      try {
        if (session == null || !session.getState().isAlive()) session = new ZooKeeper(System.getenv("ZOOKEEPER_CONNECT"), SESSION_MILLIS, event -> {});
        session.create("/" + number, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        System.out.println(number);
      } catch (Exception error) {
        System.err.println(error);
      }
      Thread.sleep(1000);
    }
  }

  private static void answer(ServerSocket questions) {
    while (true) {
      try (Socket asker = questions.accept()) {
        String[] words = new BufferedReader(new InputStreamReader(asker.getInputStream())).readLine().split(" ");
        asker.getOutputStream().write(read(words).getBytes());
      } catch (Exception error) {
        System.err.println(error);
      }
    }
  }

  private static String read(String[] words) {
    ZKClientConfig config = new ZKClientConfig();
    for (String setting : List.of(words).subList(1, words.length)) config.setProperty(setting.split("=")[0], setting.split("=")[1]);
    try (ZooKeeper session = new ZooKeeper(words[0], SESSION_MILLIS, event -> {}, config)) {
      return "znodes " + String.join(" ", session.getChildren("/", false));
    } catch (Exception error) {
      return error.toString();
    }
  }
}
