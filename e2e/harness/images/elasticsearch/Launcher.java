import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.elasticsearch.common.logging.LogConfigurator;
import org.elasticsearch.common.settings.Settings;
import org.elasticsearch.core.IOUtils;
import org.elasticsearch.env.Environment;
import org.elasticsearch.node.InternalSettingsPreparer;
import org.elasticsearch.node.Node;
import org.elasticsearch.plugins.PluginsLoader;

/** Starts a node from the released jars, whose own main class needs the whole distribution. The argument is its home. */
public class Launcher {
  public static void main(String[] args) throws Exception {
    LogConfigurator.registerErrorListener();
    LogConfigurator.configureWithoutConfig(Settings.builder().put("logger.level", "INFO").build());
    Path config = Path.of(args[0], "config");
    // The volumes share the disk of the test machine, however full that is.
    var overrides = Map.of("path.home", args[0], "cluster.routing.allocation.disk.threshold_enabled", "false");
    Settings settings = InternalSettingsPreparer.prepareEnvironment(Settings.EMPTY, overrides, config, () -> "unnamed").settings();
    // X-Pack is not among the jars, so its settings would be refused as unknown.
    Environment environment = new Environment(settings.filter(key -> !key.startsWith("xpack.")), config);
    var modules = PluginsLoader.loadModulesBundles(Path.of(args[0], "modules"));
    Node node = new Node(environment, PluginsLoader.createPluginsLoader(modules, Set.of(), Map.of(), false));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> IOUtils.closeWhileHandlingException(node)));
    node.start();
    Thread.currentThread().join();
  }
}
