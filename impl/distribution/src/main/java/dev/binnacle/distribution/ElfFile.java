package dev.binnacle.distribution;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What a 64-bit program or library needs in order to run. {@code ldd} tells that only for the machine's own processor.
 *
 * @param machine the processor, as the file's header numbers it
 * @param needed the absolute path of its dynamic linker if it has one, and the names of its libraries
 */
record ElfFile(Path path, int machine, List<String> needed) {
    private static final int MAGIC = 0x464c457f;
    // Offsets in the header of the file.
    private static final int MACHINE = 0x12;
    private static final int SECTIONS = 0x28;
    private static final int SECTION_COUNT = 0x3c;
    private static final int SECTION_NAMES = 0x3e;
    // The header of a section, and offsets in it.
    private static final int SECTION_BYTES = 0x40;
    private static final int CONTENT = 0x18;
    private static final int LINK = 0x28;
    // An entry of the section .dynamic is a tag and a value.
    private static final int ENTRY_BYTES = 16;
    private static final long NEEDED_TAG = 1;

    static ElfFile read(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            ByteBuffer bytes =
                    file.map(FileChannel.MapMode.READ_ONLY, 0, file.size()).order(ByteOrder.LITTLE_ENDIAN);
            if (bytes.limit() < SECTION_BYTES || bytes.getInt(0) != MAGIC) {
                throw new IOException(path + " is not a program or library for Linux");
            }
            List<String> needed = new ArrayList<>();
            int names = content(bytes, bytes.getShort(SECTION_NAMES));
            for (int section = 0; section < bytes.getShort(SECTION_COUNT); section++) {
                switch (text(bytes, names + bytes.getInt(header(bytes, section)))) {
                    case ".interp" -> needed.add(text(bytes, content(bytes, section)));
                    case ".dynamic" -> addLibraries(bytes, section, needed);
                    default -> {}
                }
            }
            return new ElfFile(path, bytes.getShort(MACHINE), needed);
        }
    }

    private static void addLibraries(ByteBuffer bytes, int section, List<String> needed) {
        int texts = content(bytes, bytes.getInt(header(bytes, section) + LINK));
        for (int entry = content(bytes, section); bytes.getLong(entry) != 0; entry += ENTRY_BYTES) {
            if (bytes.getLong(entry) == NEEDED_TAG) {
                needed.add(text(bytes, texts + bytes.getInt(entry + Long.BYTES)));
            }
        }
    }

    private static int header(ByteBuffer bytes, int section) {
        return bytes.getInt(SECTIONS) + section * SECTION_BYTES;
    }

    private static int content(ByteBuffer bytes, int section) {
        return bytes.getInt(header(bytes, section) + CONTENT);
    }

    private static String text(ByteBuffer bytes, int offset) {
        StringBuilder text = new StringBuilder();
        for (int at = offset; bytes.get(at) != 0; at++) {
            text.append((char) bytes.get(at));
        }
        return text.toString();
    }
}
