package io.latchkey.zab.sim;

import java.util.Locale;
import java.util.stream.Collectors;

/** Formats a failing plan as a test that can be pasted into SimulationTest. */
final class JUnitText {
    private JUnitText() {}

    static String of(Plan plan, Finding finding) {
        Setup setup = plan.setup();
        return """
                /** %s */
                @Test
                void seed_%s_%s() {
                    run(new Plan(
                            new Setup(%dL, %d, %d, FaultProfile.%s),
                            %d,
                            List.of(%s),
                            List.of(%s),
                            List.of(%s),
                            %s));
                }
                """.formatted(
                        finding.what().replace("*/", "* /"),
                        String.valueOf(setup.seed()).replace('-', '_'),
                        name(finding.by()),
                        setup.seed(),
                        setup.nodes(),
                        setup.observers(),
                        setup.profile(),
                        plan.faultMs(),
                        plan.plannedFaults().stream().map(JUnitText::text).collect(Collectors.joining(",")),
                        plan.clients().stream().map(String::valueOf).collect(Collectors.joining(", ")),
                        plan.lockers().stream().map(String::valueOf).collect(Collectors.joining(", ")),
                        plan.operationsMax() == Integer.MAX_VALUE ? "Integer.MAX_VALUE" : plan.operationsMax());
    }

    private static String text(PlannedFault planned) {
        return "\n                    new PlannedFault(" + planned.atMs() + ", Fault." + planned.fault() + ", "
                + planned.seed() + ")";
    }

    private static String name(String by) {
        return by.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
    }
}
