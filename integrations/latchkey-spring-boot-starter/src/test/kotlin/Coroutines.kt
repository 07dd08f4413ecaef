// Compiled and run by LockedKotlinTest.
import io.latchkey.client.LockClient
import io.latchkey.client.LockLease
import io.latchkey.spring.Locked
import java.util.Optional
import java.util.concurrent.Callable
import java.util.concurrent.CountDownLatch
import java.util.concurrent.atomic.AtomicInteger
import kotlinx.coroutines.*
import kotlinx.coroutines.flow.*
import kotlinx.coroutines.reactor.ReactorContext
import org.springframework.context.annotation.Lazy

open class CoroutineWork {
    @Locked("orders/#{#id}")
    open suspend fun <T> ship(id: Long, body: suspend () -> T): T = body()

    @Locked("orders/#{#id}", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
    open suspend fun shipIfFree(id: Long): String? = "shipped"

    @Locked("orders/#{#id}")
    open fun <T> stream(id: Long, body: Flow<T>): Flow<T> = body

    @Locked("orders/#{#id}")
    open suspend fun <T> suspendingStream(id: Long, body: Flow<T>): Flow<T> = body
}

open class Skipping {
    @Locked("held", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
    open fun nonNull(): String = "done"

    @Locked("held", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
    open suspend fun suspendingNonNull(): Int = 1

    @Locked("held", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
    open fun nullable(): String? = "done"

    @Locked("held", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
    open fun optional(): Optional<String> = Optional.of("done")

    @Locked("held", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
    open suspend fun suspendingOptional(): Optional<String> = Optional.of("done")

    @Locked("held", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
    open suspend fun unit() {}
}

class SkippingScenario(private val work: Skipping) : Callable<List<Any?>> {
    override fun call() = runBlocking {
        listOf(
            runCatching { work.nonNull() }.exceptionOrNull()?.message?.substringAfter("must not be "),
            runCatching { work.suspendingNonNull() }.exceptionOrNull()?.message?.contains("must not be"),
            work.nullable(),
            work.optional(),
            work.suspendingOptional(),
            runCatching { work.unit() }.isSuccess,
        )
    }
}

abstract class Orders {
    @Locked("orders/#{#id}")
    open suspend fun ship(id: Long, express: Boolean = false) { yield(); yield() }
}

open class CallsInCoroutine : Orders() {
    open fun all(scope: CoroutineScope) { scope.launch { yield(); ship(1) } }
}

open class CallsAfterSuspending : Orders() {
    open suspend fun all() { yield(); ship(1, true); yield() }
}

open class CallsByReference : Orders() {
    open fun all(): suspend (Long, Boolean) -> Unit = this::ship
}

open class CallsProxy(@param:Lazy private val self: CallsProxy) : Orders() {
    open suspend fun all() = coroutineScope { launch { self.ship(1) }; yield(); self.ship(2) }
}

open class ReturnsDeferred {
    @Locked("orders")
    open fun work(): Deferred<Int> = CompletableDeferred(1)
}

class CoroutineScenario(private val work: CoroutineWork, private val client: LockClient) : Callable<Map<String, Any?>> {
    private fun queueSize(id: Long) = client.lock("orders/$id").inspect().size()

    override fun call() = runBlocking(Dispatchers.IO) {
        withTimeout(120_000) {
            val inside = AtomicInteger()
            val most = AtomicInteger()
            val gate = CompletableDeferred<Unit>()
            val callers = (0..3).map { caller ->
                async {
                    work.ship(1) {
                        most.accumulateAndGet(inside.incrementAndGet(), ::maxOf)
                        gate.await()
                        inside.decrementAndGet()
                        caller
                    }
                }
            }
            while (queueSize(1) < 4 && most.get() < 2) yield()
            val skipped = listOfNotNull(work.shipIfFree(1))
            gate.complete(Unit)
            val results = callers.awaitAll()

            val started = CompletableDeferred<Unit>()
            val cancelled = launch { work.ship<Unit>(4) { started.complete(Unit); awaitCancellation() } }
            started.await()
            cancelled.cancelAndJoin()

            val held = flow { yield(); emit(queueSize(3) == 1) }
            mapOf(
                "most callers inside" to most.get(),
                "results" to results,
                "nested" to work.ship(2) { withContext(Dispatchers.Default) { work.shipIfFree(2) } },
                "skipped" to skipped,
                "held while collecting" to work.stream(3, held).toList() + work.suspendingStream(3, held).toList(),
                "nulls" to work.stream(3, flowOf(1, null, 2)).toList(),
                "nulls after suspending" to runCatching { work.suspendingStream(3, flowOf(1, null, 2)).toList() }
                    .exceptionOrNull()?.message?.contains("remove suspend"),
                "free after cancellation" to work.ship(4) { true },
            )
        }
    }
}

/** Returns the cases in which a cancelled call worked without its lock. */
class CancellationScenario(private val work: CoroutineWork, private val client: LockClient) : Callable<List<String>> {
    private val cases = mapOf<String, suspend (suspend () -> Unit) -> Unit>(
        "direct" to { body -> work.ship(5, body) },
        "other dispatcher" to { body -> work.ship(5) { yield(); withContext(Dispatchers.Default) { body() } } },
        "unconfined" to { body -> withContext(Dispatchers.Unconfined) { work.ship(5) { withContext(Dispatchers.IO) { body() } } } },
        "child" to { body -> work.ship(5) { coroutineScope { launch { body() } } } },
        "nested" to { body -> work.ship(5) { work.ship(6, body) } },
        "flow" to { body -> work.stream(5, flowAfter(body)).collect() },
        "nested flow" to { body -> work.ship(5) { work.stream(6, flowAfter(body)).collect() } },
        "suspending flow" to { body -> work.suspendingStream(5, flowAfter(body)).collect() },
    )

    private fun flowAfter(body: suspend () -> Unit) = flow { withContext(Dispatchers.IO) { body() }; emit(true) }

    private suspend fun keepsLock(call: suspend (suspend () -> Unit) -> Unit) = coroutineScope {
        val lease = CompletableDeferred<LockLease>()
        val gate = CountDownLatch(1)
        val caller = launch {
            call {
                lease.complete(currentCoroutineContext()[ReactorContext]!!.context.get(LockLease::class.java))
                gate.await()
            }
        }
        lease.await()
        caller.cancelAndJoin()
        // The session's requests are ordered, so this read follows any release.
        val held = client.lock("orders/5").inspect().size() == 1 && lease.await().isValid
        gate.countDown()
        work.ship(5) { held }
    }

    override fun call() = runBlocking(Dispatchers.IO) {
        withTimeout(120_000) {
            // A cancellation at any stage of a call must release the lock in the end.
            for (spins in 0..30) for (call in cases.values) {
                val caller = launch { call { awaitCancellation() } }
                repeat(spins * spins) { yield() }
                caller.cancelAndJoin()
                work.ship(5) { work.ship(6) {} }
            }
            cases.filterValues { !keepsLock(it) }.keys.toList()
        }
    }
}
