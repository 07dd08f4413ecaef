package io.latchkey.migration.zookeeper;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The snapshots and logs of one ZooKeeper server.
 *
 * @param snapshots the snapshots, newest first
 * @param logs the logs, oldest first
 * @param epoch the last epoch in which the server took part, or 0 if unknown
 */
record ZooKeeperFiles(List<ZxidFile> snapshots, List<ZxidFile> logs, long epoch) {
    private static final String FOLDER = "version-2";
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.([0-9a-f]{1,16})(\\.gz|\\.snappy)?");
    private static final Pattern LOG = Pattern.compile("log\\.([0-9a-f]{1,16})()");

    /**
     * A file and the zxid in its name.
     *
     * @param zxid the zxid that a snapshot is complete up to, or that a log starts with
     */
    record ZxidFile(Path file, long zxid) {}

    /**
     * @param dataDir ZooKeeper's dataDir, or its version-2 subdirectory
     * @param logDir its dataLogDir in either form, which may be the same
     * @throws IOException if there are no files
     */
    static ZooKeeperFiles scan(Path dataDir, Path logDir) throws IOException {
        Path data = folder(dataDir);
        Path log = folder(logDir);
        List<ZxidFile> snapshots = list(data, SNAPSHOT);
        snapshots.sort(Comparator.comparingLong(ZxidFile::zxid).reversed());
        List<ZxidFile> logs = list(log, LOG);
        logs.sort(Comparator.comparingLong(ZxidFile::zxid));
        if (snapshots.isEmpty() && logs.isEmpty()) {
            throw new NoSuchFileException("found no snapshot.* in " + data + " and no log.* in " + log
                    + "; specify the dataDir from zoo.cfg, and the dataLogDir if it is set");
        }
        return new ZooKeeperFiles(snapshots, logs, Math.max(epoch(data), epoch(log)));
    }

    private static Path folder(Path dir) {
        Path folder = dir.resolve(FOLDER);
        return Files.isDirectory(folder) ? folder : dir;
    }

    private static List<ZxidFile> list(Path folder, Pattern pattern) throws IOException {
        List<ZxidFile> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                Matcher name = pattern.matcher(file.getFileName().toString());
                if (name.matches()) {
                    found.add(new ZxidFile(file, Long.parseUnsignedLong(name.group(1), 16)));
                }
            }
        } catch (NoSuchFileException e) {
            throw new NoSuchFileException("directory " + folder + " does not exist");
        } catch (NotDirectoryException e) {
            throw new NotDirectoryException(folder + " is not a directory; specify the dataDir from zoo.cfg");
        }
        return found;
    }

    private static long epoch(Path folder) throws IOException {
        Path file = folder.resolve("acceptedEpoch");
        if (!Files.isRegularFile(file)) {
            return 0;
        }
        String text = Files.readString(file).strip();
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new CorruptFileException(file + " must contain a number, but contains '" + text + "'");
        }
    }
}
