package io.latchkey.cli.config;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of commands that execute plans. */
public final class PlanOptions {
    @Option(names = "--dry-run", description = "Print and validate the plan without changing anything.")
    private boolean dryRun;

    @Option(names = PreflightReport.FLAG, description = PreflightReport.FLAG_HELP)
    private boolean allowIrreversible;

    @Mixin
    private final ForceOption check = new ForceOption();

    @Mixin
    private final ReleaseOptions signature = new ReleaseOptions();

    public boolean isDryRun() {
        return dryRun;
    }

    public ForceOption check() {
        return check;
    }

    /** Returns an executor configured with these options. */
    public PlanExecutor run() {
        return new PlanExecutor(dryRun, allowIrreversible, check, signature.body());
    }
}
