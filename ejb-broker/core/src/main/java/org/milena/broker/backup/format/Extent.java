package org.milena.broker.backup.format;

/** A range of bytes in one of a chain's packs, with its CRC-32C. */
public record Extent(long pack, int position, int length, int checksum) {

    public static final Extent NONE = new Extent(0, 0, 0, 0);

    public boolean isEmpty() {
        return length == 0;
    }

    public int end() {
        return position + length;
    }

    void write(Encoder out) {
        out.number(pack).number(position).number(length).number(checksum);
    }

    static Extent read(Decoder in) {
        long pack = in.number();
        int position = in.integer();
        int length = in.integer();
        int checksum = in.integer();
        return new Extent(pack, position, length, checksum);
    }
}
