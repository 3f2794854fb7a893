package dev.anvil.libp2p.discovery;

import dev.anvil.libp2p.address.Multiaddr;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DefaultDnsPtrRecord;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRecordEncoder;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a message of multicast DNS means for <a href="https://github.com/libp2p/specs/blob/master/discovery/mdns.md">
 * the discovery of libp2p</a>.
 */
record MdnsMessage(boolean asksForPeers, List<Multiaddr> addresses) {
    private static final Logger log = LoggerFactory.getLogger(MdnsMessage.class);

    private static final String SERVICE = "_p2p._udp.local.";
    private static final int RESPONSE_FLAG = 0x8000;
    private static final int AUTHORITATIVE_RESPONSE = 0x8400;
    private static final int TTL_SECONDS = 120;
    private static final int MAX_QUESTIONS = 32;
    private static final int MAX_RECORDS = 32;
    private static final MdnsMessage IRRELEVANT = new MdnsMessage(false, List.of());

    static byte[] query() throws Exception {
        ByteBuf out = header(0, 1, 0, 0);
        DnsRecordEncoder.DEFAULT.encodeQuestion(new DefaultDnsQuestion(SERVICE, DnsRecordType.PTR), out);
        return ByteBufUtil.getBytes(out);
    }

    static byte[] announcement(String name, List<Multiaddr> addresses) throws Exception {
        String instance = name + "." + SERVICE;
        ByteBuf text = Unpooled.wrappedBuffer(TxtRecordCodec.encode(addresses));
        ByteBuf out = header(AUTHORITATIVE_RESPONSE, 0, 1, 1);
        DnsRecordEncoder.DEFAULT.encodeRecord(
                new DefaultDnsPtrRecord(SERVICE, DnsRecord.CLASS_IN, TTL_SECONDS, instance), out);
        DnsRecordEncoder.DEFAULT.encodeRecord(
                new DefaultDnsRawRecord(instance, DnsRecordType.TXT, TTL_SECONDS, text), out);
        return ByteBufUtil.getBytes(out);
    }

    private static ByteBuf header(int flags, int questions, int answers, int additionalRecords) {
        return Unpooled.buffer()
                .writeShort(0)
                .writeShort(flags)
                .writeShort(questions)
                .writeShort(answers)
                .writeShort(0)
                .writeShort(additionalRecords);
    }

    /** Ignores a malformed message, because anyone in the network can send one. */
    static MdnsMessage parse(ByteBuf in) {
        try {
            in.skipBytes(Short.BYTES);
            boolean isResponse = (in.readUnsignedShort() & RESPONSE_FLAG) != 0;
            int questions = in.readUnsignedShort();
            int records = in.readUnsignedShort() + in.readUnsignedShort() + in.readUnsignedShort();
            if (questions > MAX_QUESTIONS) {
                return IRRELEVANT;
            }
            boolean asksForPeers = false;
            for (int i = 0; i < questions; i++) {
                asksForPeers |=
                        DnsRecordDecoder.DEFAULT.decodeQuestion(in).name().equals(SERVICE);
            }
            return isResponse
                    ? new MdnsMessage(false, readAddresses(in, Math.min(records, MAX_RECORDS)))
                    : new MdnsMessage(asksForPeers, List.of());
        } catch (Exception e) {
            log.trace("Ignoring a malformed mDNS message", e);
            return IRRELEVANT;
        }
    }

    private static List<Multiaddr> readAddresses(ByteBuf in, int records) throws Exception {
        List<Multiaddr> addresses = new ArrayList<>();
        for (int i = 0; i < records; i++) {
            DnsRecord record = DnsRecordDecoder.DEFAULT.decodeRecord(in);
            if (record instanceof DnsRawRecord raw
                    && raw.type().equals(DnsRecordType.TXT)
                    && raw.name().endsWith(SERVICE)) {
                addresses.addAll(TxtRecordCodec.decode(ByteBufUtil.getBytes(raw.content())));
            }
            ReferenceCountUtil.release(record);
        }
        return addresses;
    }
}
