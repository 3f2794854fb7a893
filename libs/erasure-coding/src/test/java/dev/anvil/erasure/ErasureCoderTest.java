package dev.anvil.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ErasureCoderTest {
    private static final int[] LENGTHS = {1, 7, 63, 64, 65, 1000, 4096, 20_011};

    private static List<ErasureCoding> all() {
        return Stream.concat(Stream.of(new JavaKernel()), NativeKernel.load().stream())
                .map(kernel -> new ErasureCoding(kernel, "selected"))
                .toList();
    }

    static Stream<ErasureCoding> codings() {
        return all().stream();
    }

    static Stream<int[]> schemes() {
        return Stream.of(new int[] {1, 2}, new int[] {2, 2}, new int[] {4, 2}, new int[] {8, 4}, new int[] {10, 4});
    }

    @ParameterizedTest
    @MethodSource("codings")
    void producesTheSameParityAsIsal(ErasureCoding coding) throws IOException {
        for (String line : golden()) {
            String[] words = line.split(" ");
            String[] scheme = words[0].split("\\+");
            ErasureCoder coder = coding.coder(Integer.parseInt(scheme[0]), Integer.parseInt(scheme[1]));
            byte[] expected = HexFormat.of().parseHex(words[2]);
            Stripe stripe = new Stripe(coder.units(), expected.length, new Random(1));
            for (int unit = 0; unit < coder.dataUnits(); unit++) {
                byte[] bytes = new byte[expected.length];
                for (int i = 0; i < bytes.length; i++) {
                    bytes[i] = (byte) (i * 167 + unit * 59 + i * i * 3 + (i ^ unit));
                }
                stripe.put(unit, bytes);
            }
            coder.encode(stripe.data(coder), stripe.parity(coder), expected.length);
            assertThat(stripe.get(Integer.parseInt(words[1])))
                    .as("%s %s", coding.name(), words[0])
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @MethodSource("schemes")
    void allCodersAgreeForEveryCombinationOfLostUnits(int[] scheme) {
        long seed = Seed.value();
        Random random = new Random(seed);
        List<ErasureCoder> coders =
                all().stream().map(coding -> coding.coder(scheme[0], scheme[1])).toList();
        ErasureCoder first = coders.getFirst();
        for (int bits = 1; bits < 1 << first.units(); bits++) {
            SlotSet lost = new SlotSet(bits);
            if (lost.size() > first.parityUnits()) {
                continue;
            }
            int length = LENGTHS[random.nextInt(LENGTHS.length)] / (first.units() > 12 ? 10 : 1) + 1;
            Stripe whole = Stripe.encoded(first, length, random);
            for (ErasureCoder coder : coders) {
                Stripe damaged = whole.without(lost, random);
                coder.reconstruct(damaged.units, SlotSet.first(coder.units()).minus(lost), lost, length);
                for (int position = 0; position < coder.units(); position++) {
                    assertThat(damaged.get(position))
                            .as("seed %d lost %s position %d", seed, lost, position)
                            .isEqualTo(whole.get(position));
                }
                assertThat(damaged.fencesIntact()).as("seed %d", seed).isTrue();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("codings")
    void unitsMayShareAnArray(ErasureCoding coding) {
        ErasureCoder coder = coding.coder(4, 2);
        int length = 5000;
        Random random = Seed.random();
        byte[] stripe = new byte[6 * length];
        random.nextBytes(stripe);
        UnitBuffer[] units = new UnitBuffer[6];
        for (int i = 0; i < 6; i++) {
            units[i] = new UnitBuffer(stripe, i * length);
        }
        coder.encode(Arrays.copyOfRange(units, 0, 4), Arrays.copyOfRange(units, 4, 6), length);
        byte[] expected = stripe.clone();
        Arrays.fill(stripe, length, 3 * length, (byte) 0);
        coder.reconstruct(units, SlotSet.of(0, 3, 4, 5), SlotSet.of(1, 2), length);
        assertThat(stripe).isEqualTo(expected);
    }

    @ParameterizedTest
    @MethodSource("codings")
    void unitsMayBeInDirectBuffers(ErasureCoding coding) {
        ErasureCoder coder = coding.coder(4, 2);
        int length = 5003;
        byte[] stripe = new byte[6 * length];
        Seed.random().nextBytes(stripe);
        UnitBuffer[] units = new UnitBuffer[6];
        Arrays.setAll(units, i -> new UnitBuffer(stripe, i * length));
        coder.encode(Arrays.copyOfRange(units, 0, 4), Arrays.copyOfRange(units, 4, 6), length);
        ByteBuffer sources =
                ByteBuffer.allocateDirect(stripe.length).put(stripe).asReadOnlyBuffer();
        ByteBuffer target = ByteBuffer.allocateDirect(length + 2);
        units[0] = new UnitBuffer(sources.position(0));
        units[5] = new UnitBuffer(sources.position(5 * length));
        units[1] = new UnitBuffer(target.position(1));

        coder.reconstruct(units, SlotSet.of(0, 2, 3, 5), SlotSet.of(1), length);

        assertThat(target.slice(1, length)).isEqualTo(ByteBuffer.wrap(stripe, length, length));
        assertThat(List.of(target.get(0), target.get(length + 1))).containsOnly((byte) 0);
        assertThatThrownBy(() -> coder.reconstruct(units, SlotSet.of(1, 2, 3, 4), SlotSet.of(0), length))
                .hasMessageContaining("read-only");
    }

    @ParameterizedTest
    @MethodSource("codings")
    void refusesInvalidArguments(ErasureCoding coding) {
        ErasureCoder coder = coding.coder(4, 2);
        UnitBuffer[] stripe = new Stripe(6, 100, new Random(1)).units;
        UnitBuffer[] data = Arrays.copyOfRange(stripe, 0, 4);
        UnitBuffer[] parity = Arrays.copyOfRange(stripe, 4, 6);
        assertThatThrownBy(() -> coder.encode(data, data, 100)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> coder.encode(data, parity, -1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> coder.encode(data, parity, 300)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> coder.encode(new UnitBuffer[4], parity, 1)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> coder.reconstruct(stripe, SlotSet.of(0, 1, 2), SlotSet.of(3), 100))
                .hasMessageContaining("3 units are present, but 4 are needed");
        assertThatThrownBy(() -> coder.reconstruct(stripe, SlotSet.first(5), SlotSet.of(4), 100))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> coder.reconstruct(stripe, SlotSet.first(5), SlotSet.of(7), 100))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new UnitBuffer(new byte[3], 4)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> coding.coder(0, 2)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> coding.coder(30, 3)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> coding.coder(Integer.MAX_VALUE, Integer.MAX_VALUE))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @MethodSource("codings")
    void emptyStripeIsAccepted(ErasureCoding coding) {
        ErasureCoder coder = coding.coder(4, 2);
        Stripe stripe = Stripe.encoded(coder, 0, new Random(1));
        coder.reconstruct(stripe.units, SlotSet.first(4), SlotSet.of(4, 5), 0);
        assertThat(stripe.fencesIntact()).isTrue();
    }

    @Test
    void prefersIsalIfItIsIncluded() {
        boolean available = NativeKernel.load().isPresent();
        ErasureCoding chosen = ErasureCoding.choose(CodingKernelType.AUTO);
        assertThat(chosen.name()).isEqualTo(available ? "isa-l" : "java");
        assertThat(chosen.explanation()).contains(available ? "fastest" : "ISA-L");
    }

    @Test
    void kernelWithWrongProductsIsRejected() {
        CodingKernel correct = new JavaKernel();
        CodingKernel wrong = new CodingKernel() {
            @Override
            public String name() {
                return "wrong";
            }

            @Override
            public Product prepare(Matrix coefficients) {
                Product product = correct.prepare(coefficients);
                return (sources, targets, length) -> {
                    product.apply(sources, targets, length);
                    targets[targets.length - 1].array()[length - 1] ^= 1;
                };
            }
        };
        assertThat(ErasureCoding.isCorrect(correct)).isTrue();
        assertThat(ErasureCoding.isCorrect(wrong)).isFalse();
    }

    private static List<String> golden() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(ErasureCoderTest.class.getResourceAsStream("golden.txt"), "golden.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .toList();
        }
    }
}
