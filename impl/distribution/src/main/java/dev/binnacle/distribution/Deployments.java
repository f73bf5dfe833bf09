package dev.binnacle.distribution;

import dev.binnacle.config.EtcdVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The Helm chart and the Compose file, which name the image of this build. */
final class Deployments {
    private Deployments() {}

    static void write(Path module, Path packages, PackageInfo info) throws IOException {
        String tag = EtcdVersion.SERVER + "-" + info.version();
        Path chart = module.resolve("src/main/chart");
        TarWriter.write(packages.resolve("binnacle-" + info.version() + ".tgz"), info, tar -> {
            try (Stream<Path> files = Files.walk(chart)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    String text = Files.readString(file);
                    if (file.endsWith("Chart.yaml")) {
                        text = text.replaceFirst("(?m)^version: .*", "version: " + info.version())
                                .replaceFirst("(?m)^appVersion: .*", "appVersion: " + tag);
                    }
                    tar.addText("binnacle/" + chart.relativize(file), TarWriter.READABLE, text);
                }
            }
        });
        String compose = Files.readString(module.resolve("src/main/compose/compose.yaml"));
        Files.writeString(
                packages.resolve("compose.yaml"),
                compose.replaceFirst("/etcd:\\S+-nonroot", "/etcd:" + tag + "-nonroot"));
    }
}
