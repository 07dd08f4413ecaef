package io.latchkey.testing.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** All generators. */
final class Operations {
    private static final List<Operation> ALL = Stream.of(
                    KeyOperations.ALL,
                    RawWriteOperations.ALL,
                    JavaWriteOperations.ALL,
                    DraftOperations.ALL,
                    GrayOperations.ALL,
                    DescriptionOperations.ALL,
                    RolloutOperations.ALL,
                    RolloutControlOperations.ALL,
                    GitOpsOperations.ALL,
                    NamespaceOperations.ALL,
                    ReadOperations.ALL,
                    JavaSubscriber.ALL,
                    AccessOperations.ALL,
                    EnvironmentOperations.ALL)
            .flatMap(List::stream)
            .toList();

    private Operations() {}

    /** Returns the steps of a seed. Each seed favors other operations, so that rare combinations occur. */
    static List<Run.Step> sequence(long seed, int length) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Operation> urn = new ArrayList<>();
        for (Operation operation : ALL) {
            urn.addAll(Collections.nCopies(operation.weight() * (1 << random.nextInt(3)), operation));
        }
        return Stream.generate(() -> new Run.Step(urn.get(random.nextInt(urn.size())), random.nextLong()))
                .limit(length)
                .toList();
    }
}
