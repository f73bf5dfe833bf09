package dev.binnacle.system.architecture;

import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasName;
import dev.binnacle.conventions.SourceTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Which packages may use which others, and which parts of the JDK. {@link ArchitectureRulesTest} shows that each rule
 * finds violations.
 */
class LayersTest {
    /** The class for everything that can be judged leads to packages above its own. No class below may use it. */
    private static final DescribedPredicate<HasName> ENTRY_POINTS =
            nameMatching("dev\\.binnacle\\.checker\\.Checker(\\$.*)?");

    private static final Layer[] SIMULATED = {
        Layer.RAFT,
        Layer.STORE,
        Layer.WAL_FORMAT,
        Layer.WAL_LOG,
        Layer.STATEMACHINE,
        Layer.REPLICATION,
        Layer.DATADIR,
        Layer.BACKUP,
        Layer.ETCD,
        Layer.DIAGNOSIS,
        Layer.NODE,
        Layer.SIMULATION
    };

    /**
     * The simulation does not run these classes, or not with this clock and randomness. Only tokens keep the real
     * clock there; they live for minutes, far longer than a run takes.
     */
    private static final DescribedPredicate<HasName> OUTSIDE_SIMULATION = named(
            "backup.console.*",
            "backup.location.*",
            "datadir.disk.StoppedMember",
            "datadir.migration.MovedMemberWriter",
            "etcd.Listeners",
            "etcd.http.*",
            "etcd.service.ServiceEnvironment",
            "etcd.token.TokenProvider",
            "replication.system.*");

    /** These read the clock only for metrics and the log. */
    private static final DescribedPredicate<HasName> MEASURING = named(
            "etcd.grpc.TransportCall",
            "etcd.kv.KvService",
            "etcd.maintenance.(MaintenanceMetrics|MaintenanceService|SnapshotStreamHandler)",
            "etcd.rpc.(ServedCall|SlowCallLog|UnaryCall)",
            "etcd.service.(CommandRunner|RequestMetrics)",
            "etcd.watch.WatchResponseQueue",
            "statemachine.metrics.MetricFactory");

    /** The real threads and files that a process passes to a member, and the names of these files. */
    private static final DescribedPredicate<HasName> ENVIRONMENT =
            named("replication.(system|disk).*", "replication.config.MemberPaths", "replication.storage.DiskSpace");

    private static final JavaClasses MAIN = BuiltClasses.mainClasses();

    @ParameterizedTest
    @EnumSource
    void a_layer_uses_only_the_layers_below_it(Layer layer) {
        layer.usesOnlyLowerLayers().check(MAIN);
    }

    @Test
    void every_class_belongs_to_a_layer() {
        // TLC finds operators written in Java only there.
        classes()
                .that()
                .resideOutsideOfPackage("tlc2.overrides")
                .should()
                .resideInAnyPackage(Layer.packagesOf(Layer.values()))
                .check(MAIN);
    }

    @Test
    void this_module_is_built_after_all_others_except_the_packages() {
        assertThat(SourceTree.modules()).endsWith(BuiltClasses.THIS_MODULE, "impl/distribution");
    }

    @Test
    void packages_form_no_cycle() {
        slices().matching("dev.binnacle.(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(ENTRY_POINTS.forSubtype(), DescribedPredicate.alwaysTrue())
                .check(MAIN);
    }

    @Test
    void the_front_end_uses_neither_grpcs_server_nor_its_internal_types() {
        noClasses()
                .that()
                .resideInAPackage("dev.binnacle.etcd..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("io\\.grpc\\.(netty\\..*|internal\\..*|Internal.*|Server|ServerBuilder)")
                .check(MAIN);
    }

    /** The rule against cycles ignores what the entry points use, so it would not see a cycle through them. */
    @Test
    void only_the_commands_of_the_checker_use_its_entry_point() {
        noClasses()
                .that()
                .resideInAPackage("dev.binnacle.checker..")
                .and()
                .resideOutsideOfPackages("dev.binnacle.checker.command", "dev.binnacle.checker.benchmark")
                .and(DescribedPredicate.not(ENTRY_POINTS))
                .should()
                .dependOnClassesThat(ENTRY_POINTS)
                .check(MAIN);
    }

    @ParameterizedTest
    @EnumSource(names = {"RAFT", "STORE"})
    void the_core_uses_only_the_pure_part_of_the_jdk(Layer core) {
        DeterminismRules.usesOnlyPureJdk(core).check(MAIN);
    }

    @Test
    void the_core_does_not_access_its_process() {
        DeterminismRules.mustNotAccess(DeterminismRules.accessesProcess(), Layer.RAFT, Layer.STORE)
                .check(MAIN);
    }

    @Test
    void simulated_code_reads_no_clock() {
        DeterminismRules.mustNotAccess(DeterminismRules.readsClock(), SIMULATED)
                .check(MAIN.that(DescribedPredicate.not(OUTSIDE_SIMULATION.or(MEASURING))));
    }

    @Test
    void simulated_code_uses_only_seeded_random_numbers() {
        DeterminismRules.mustNotAccess(DeterminismRules.usesUnseededRandom(), SIMULATED)
                .check(MAIN.that(DescribedPredicate.not(OUTSIDE_SIMULATION)));
    }

    @Test
    void simulated_code_uses_no_threads() {
        DeterminismRules.mustNotAccess(
                        DeterminismRules.usesThreads(), Layer.RAFT, Layer.STORE, Layer.WAL_FORMAT, Layer.WAL_LOG)
                .check(MAIN);
    }

    /** It implements the executors and futures of a member, but on one thread, which {@code WaitDetector} watches. */
    @Test
    void the_simulation_starts_no_thread() {
        DeterminismRules.mustNotAccess(DeterminismRules.startsThreads(), Layer.SIMULATION)
                .check(MAIN.that(DescribedPredicate.not(nameMatching(".*\\.WaitDetector"))));
    }

    /** Its queues refuse work or take it at once, so that a stalled disk or store stops no other thread. */
    @Test
    void no_thread_of_a_member_waits() {
        DeterminismRules.mustNotAccess(
                        DeterminismRules.sleeps().or(DeterminismRules.blocks()), Layer.REPLICATION, Layer.NODE)
                .check(MAIN.that(DescribedPredicate.not(ENVIRONMENT)));
    }

    /** A recording finds such a lock only in the rare run in which two threads meet at it. */
    @Test
    void the_agents_of_a_member_call_no_synchronized_method_of_the_member() {
        DescribedPredicate<JavaMethodCall> isSynchronized = DescribedPredicate.describe(
                "the target is a synchronized method of the member",
                call -> call.getTargetOwner().getPackageName().matches("dev.binnacle.(node|replication).*")
                        && call.getTarget()
                                .resolveMember()
                                .filter(method -> method.getModifiers().contains(JavaModifier.SYNCHRONIZED))
                                .isPresent());
        noClasses()
                .that()
                .implement("dev.binnacle.replication.runtime.Agent")
                .or()
                .implement("dev.binnacle.statemachine.StateMachine")
                .should()
                .callMethodWhere(isSynchronized)
                .check(MAIN);
    }

    @Test
    void a_member_gets_its_threads_and_files_from_its_environment() {
        DeterminismRules.mustNotAccess(
                        DeterminismRules.createsThreads().or(DeterminismRules.accessesFiles()),
                        Layer.REPLICATION,
                        Layer.NODE)
                .check(MAIN.that(DescribedPredicate.not(ENVIRONMENT)));
    }

    @Test
    void only_network_modules_open_sockets() {
        noClasses()
                .that()
                // Interfaces of the JDK for TLS have sockets as parameters.
                .resideOutsideOfPackages(Layer.packagesOf(
                        Layer.CONFIG,
                        Layer.SERVER,
                        Layer.TRANSPORT,
                        Layer.ETCD,
                        Layer.LOCAL,
                        Layer.CLUSTER,
                        Layer.HARNESS,
                        Layer.FAULTS,
                        Layer.TESTING,
                        Layer.TLS))
                .and()
                .resideOutsideOfPackage("dev.binnacle.backup.location") // the connections to S3
                .and()
                .resideOutsideOfPackage("dev.binnacle.simulation.tcp") // simulated sockets, which only name addresses
                .and()
                .haveSimpleNameNotEndingWith("PeerAddresses") // looks up names
                .should()
                .dependOnClassesThat(DeterminismRules.sockets())
                .check(MAIN);
    }

    private static DescribedPredicate<HasName> named(String... patterns) {
        return nameMatching("dev.binnacle.(" + String.join("|", patterns) + ")(\\$.*)?");
    }
}
