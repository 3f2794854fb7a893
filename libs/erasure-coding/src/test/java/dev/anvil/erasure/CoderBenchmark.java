package dev.anvil.erasure;

import java.util.Random;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Encodes a 4+2 stripe, as for a PUT. {@link CoderSpeedTest} compares it with ISA-L. */
@State(Scope.Thread)
@SuppressWarnings("NullAway.Init") // JMH sets it.
public class CoderBenchmark {
    static final int DATA = 4;
    static final int PARITY = 2;

    @Param({"ISA_L", "JAVA"})
    CodingKernelType choice;

    @Param({"65536", "262144", "1048576"})
    int length;

    private ErasureCoder coder;
    private UnitBuffer[] data;
    private UnitBuffer[] parity;

    @Setup
    public void fill() {
        coder = ErasureCoding.choose(choice).coder(DATA, PARITY);
        data = units(DATA);
        parity = units(PARITY);
    }

    @Benchmark
    public UnitBuffer[] encode() {
        coder.encode(data, parity, length);
        return parity;
    }

    /** The units are adjacent in one array, as after reading the body of a request. */
    private UnitBuffer[] units(int count) {
        byte[] stripe = new byte[count * length];
        new Random(1).nextBytes(stripe);
        UnitBuffer[] units = new UnitBuffer[count];
        for (int i = 0; i < count; i++) {
            units[i] = new UnitBuffer(stripe, i * length);
        }
        return units;
    }
}
