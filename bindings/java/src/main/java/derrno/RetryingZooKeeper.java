package derrno;

import static java.util.Objects.requireNonNull;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/**
 * Writes to ZooKeeper exactly once, with its own client or with {@linkplain RetryingCurator
 * Curator}. Create one for each client, and share it.
 *
 * <p>A call returns if its write is stored, throws the client's own exception if it is not, and
 * otherwise throws {@link InDoubtException}. An invalid path or ID, or data above the size limit,
 * throws {@link IllegalArgumentException} before anything is sent, except that a resumed call stays
 * in doubt. No call creates missing parents.
 */
public final class RetryingZooKeeper {
    /** The default of {@code jute.maxbuffer}, on servers and clients. */
    private static final int DEFAULT_MAX_SIZE = 0xfffff;
    private static final int REQUEST_HEADER_SIZE = 8;
    /** The header, the data's length and the {@code Stat} in the response to a read. */
    private static final int READ_OVERHEAD = 16 + 4 + 68;
    private static final int ANY_VERSION = -1;
    private static final String TOKENS = "-tokens";
    private static final Pattern SEQUENTIAL = Pattern.compile(".*\\d{10}");

    /** Builds and reads as the user's client does. The calls send on its handle, exactly once. */
    static class Client {
        final Callable<ZooKeeper> handles;

        Client(Callable<ZooKeeper> handles) {
            this.handles = requireNonNull(handles, "handles");
        }

        /** A null ACL stands for the client's default. */
        Op create(String path, byte[] data, List<ACL> acl, CreateMode mode) throws Exception {
            return Op.create(path, data, acl == null ? ZooDefs.Ids.OPEN_ACL_UNSAFE : acl, mode);
        }

        Op setData(String path, byte[] data) throws Exception {
            return Op.setData(path, data, ANY_VERSION);
        }

        Op check(String path) throws Exception {
            return Op.check(path, ANY_VERSION);
        }

        byte[] read(ZooKeeper handle, String path, Stat stat) throws Exception {
            return handle.getData(path, false, stat);
        }
    }

    /** Nothing is queued while the client reconnects, so that an outage leaves no doubt. */
    private static final class NotConnected extends KeeperException.ConnectionLossException
            implements Classified {
        private static final long serialVersionUID = 1;

        @Override
        public Status status() { return notSent(code()); }
    }

    private static final class Expired extends KeeperException.SessionExpiredException
            implements Classified {
        private static final long serialVersionUID = 1;

        @Override
        public Status status() { return notSent(code()); }
    }

    private static final class NoHandle extends IllegalStateException implements Classified {
        private static final long serialVersionUID = 1;

        NoHandle(RuntimeException cause) { super("the client has no ZooKeeper handle", cause); }

        @Override
        public Status status() { return Status.of(Kind.MISUSE).withFacts(Fact.NOT_SENT); }
    }

    private final Client client;
    private final boolean renewsSessions;
    private final Retry settings;
    private final List<ACL> acl;
    private final int maxSize;

    private RetryingZooKeeper(Client client, boolean renewsSessions, Retry settings, List<ACL> acl,
            int maxSize) {
        this.client = client;
        this.renewsSessions = renewsSessions;
        this.settings = settings;
        this.acl = acl;
        this.maxSize = maxSize;
    }

    static RetryingZooKeeper of(Client client, boolean renewsSessions) {
        Retry settings = Calls.DEFAULTS.withFacts(Fact.SENT_ONCE); // a handle never resends
        return new RetryingZooKeeper(client, renewsSessions, settings, null, DEFAULT_MAX_SIZE);
    }

    /**
     * Wraps one handle, with a timeout of 30 seconds. The calls stop once its session has expired.
     *
     * @param handle a handle, which remains yours to use and to close
     * @return the wrapper
     */
    public static RetryingZooKeeper of(ZooKeeper handle) {
        requireNonNull(handle, "handle");
        return of(new Client(() -> handle), false);
    }

    /**
     * Wraps a client that replaces its handle when the session expires, with a timeout of 30
     * seconds. The calls continue in the new session.
     *
     * @param handles returns the current handle, before each attempt. A checked exception is
     *     retried, and an unchecked one stops the call.
     * @return the wrapper
     */
    public static RetryingZooKeeper of(Callable<ZooKeeper> handles) {
        return of(new Client(handles), true);
    }

    /**
     * Sets how long a call keeps retrying.
     *
     * @param timeout zero allows one attempt, and less is invalid. It never interrupts an attempt,
     *     which can last as long as the session timeout.
     * @return a copy with this timeout
     */
    public RetryingZooKeeper withTimeout(Duration timeout) {
        return with(Calls.withTimeout(settings, timeout));
    }

    /**
     * States facts about the deployment. {@link Fact#SENT_ONCE} is already included.
     *
     * @param facts what is true of every call
     * @return a copy with these facts and the earlier ones
     */
    public RetryingZooKeeper withFacts(Fact... facts) {
        return with(settings.withFacts(facts));
    }

    /**
     * Reports each retry, as {@link Retry#onRetry} does.
     *
     * @param listener receives the number of attempts so far, and the last one's exception
     * @return a copy with this listener
     */
    public RetryingZooKeeper onRetry(BiConsumer<Integer, Exception> listener) {
        return with(settings.onRetry(listener));
    }

    /**
     * Sets the ACL of new nodes. The default comes from Curator's ACL provider, or is open to all.
     *
     * @param newAcl at least one entry. It also applies to tokens and to their directory.
     * @return a copy with this ACL
     */
    public RetryingZooKeeper withAcl(List<ACL> newAcl) {
        Calls.require(!newAcl.isEmpty(), "the ACL is empty");
        // ZooKeeper calls contains(null), which an immutable list rejects.
        var copy = new ArrayList<>(List.copyOf(newAcl));
        return new RetryingZooKeeper(client, renewsSessions, settings, copy, maxSize);
    }

    /**
     * Sets the size limit, above which ZooKeeper would drop the connection. It applies to the whole
     * request, with its paths and ACL, and to the response that reads the data back.
     *
     * @param bytes {@code jute.maxbuffer}, which is 1,048,575 by default. If the address has a
     *     chroot, subtract twice its length.
     * @return a copy with this limit
     */
    public RetryingZooKeeper withMaxRequestSize(int bytes) {
        Calls.require(bytes > 0, "the size limit must be positive");
        return new RetryingZooKeeper(client, renewsSessions, settings, acl, bytes);
    }

    /**
     * Continues a call that ended in doubt. Repeat it on the result, with the same arguments.
     *
     * @return a copy whose calls start in doubt
     */
    public RetryingZooKeeper resumed() {
        return with(settings.resumed());
    }

    /**
     * Creates a persistent node, or finds that it exists with this data.
     *
     * <p>To tell its own node from another, the call reads it, which needs that permission. If the
     * data is changed after a lost response, the call ends in doubt. A node that is deleted before
     * a resend is created again, so use {@link #createSequentialOnce} for a queue.
     *
     * @param path the node's path
     * @param data its data
     * @return the path
     * @throws KeeperException if the node was not created, such as {@code NodeExistsException} if
     *     it exists with other data
     * @throws InDoubtException if it may have been created
     * @throws InterruptedException if the thread was interrupted, and nothing was created
     */
    public String createOnce(String path, byte[] data)
            throws KeeperException, InDoubtException, InterruptedException {
        return create(path, data, CreateMode.PERSISTENT);
    }

    /**
     * Competes for a name, with a persistent node. This has the limits of {@link #createOnce}.
     *
     * @param path the node's path
     * @param data a value that identifies the caller, and is therefore not empty
     * @return the path
     * @throws KeeperException if the claim failed, such as {@code NodeExistsException} if another
     *     client holds the name
     * @throws InDoubtException if the node may have been created
     * @throws InterruptedException if the thread was interrupted, and nothing was created
     */
    public String claim(String path, byte[] data)
            throws KeeperException, InDoubtException, InterruptedException {
        return claim(path, data, CreateMode.PERSISTENT);
    }

    /**
     * Competes for a name. An ephemeral node is yours only if the current session owns it. This has
     * the limits of {@link #createOnce}.
     *
     * @param path the node's path
     * @param data a value that identifies the caller, and is therefore not empty
     * @param mode {@code PERSISTENT} or {@code EPHEMERAL}
     * @return the path
     * @throws KeeperException if the claim failed, such as {@code NodeExistsException} if another
     *     client or an earlier session holds the name
     * @throws InDoubtException if the node may have been created
     * @throws InterruptedException if the thread was interrupted, and nothing was created
     */
    public String claim(String path, byte[] data, CreateMode mode)
            throws KeeperException, InDoubtException, InterruptedException {
        Calls.prepare(settings, () -> {
            Calls.requireIdentity(data);
            Calls.require(mode == CreateMode.PERSISTENT || mode == CreateMode.EPHEMERAL,
                    "a claim is PERSISTENT or EPHEMERAL");
            return null;
        });
        return create(path, data, mode);
    }

    private String create(String path, byte[] data, CreateMode mode)
            throws InDoubtException, InterruptedException {
        Op create = Calls.prepare(settings, () -> {
            Op op = client.create(node(path), requireNonNull(data, "data"), acl, mode);
            requireFits(op.toRequestRecord(), op);
            return op;
        });
        var request = (CreateRequest) create.toRequestRecord();
        return Calls.run(Calls.withLastingKey(settings, operation(Operation.UNIQUE)), () -> {
            handle().create(request.getPath(), request.getData(), request.getAcl(), mode);
            return path;
        }, () -> {
            ZooKeeper handle = handle();
            // Like sync(), this lets the server catch up with the leader. Older clients have no
            // blocking sync(), and waiting for its callback would deadlock in a watcher.
            handle.multi(List.of(Op.check(request.getPath(), ANY_VERSION)));
            Stat stat = new Stat();
            byte[] stored = client.read(handle, path, stat);
            if (Arrays.equals(stored == null ? new byte[0] : stored, data)) {
                long owner = mode.isEphemeral() ? handle.getSessionId() : 0;
                boolean isOurs = stat.getEphemeralOwner() == owner;
                return isOurs ? Verification.found(path) : Verification.notFound();
            }
            // A change hides who created the node.
            return stat.getVersion() == 0 ? Verification.ruledOut() : Verification.notFound();
        });
    }

    /**
     * Like {@link #createSequentialOnce(String, byte[], String)}, with a random ID.
     *
     * @param parent the path of the queue
     * @param data the node's data
     * @return the node's path, or empty if an attempt whose response was lost created it
     * @throws KeeperException if the node was not created
     * @throws InDoubtException if it may have been created; the exception has the ID
     * @throws InterruptedException if the thread was interrupted, and nothing was created
     */
    public Optional<String> createSequentialOnce(String parent, byte[] data)
            throws KeeperException, InDoubtException, InterruptedException {
        Calls.prepare(settings, () -> {
            Calls.require(!settings.options.isResumed, "resuming requires the earlier call's ID");
            return null;
        });
        return createSequentialOnce(parent, data, UUID.randomUUID().toString());
    }

    /**
     * Adds the persistent sequential node {@code PARENT/ID-NUMBER} to a queue, whose consumers may
     * delete it at any time. The same transaction creates the token {@code PARENT-tokens/ID}, so
     * that the server rejects a second copy. The directory of the tokens is created if it is
     * missing. Delete a token once its call can no longer be repeated.
     *
     * @param parent the path of the queue
     * @param data the node's data
     * @param id identifies the node within its queue: printable ASCII without spaces or slashes
     * @return the node's path, or empty if an earlier attempt or call created it
     * @throws KeeperException if the node was not created
     * @throws InDoubtException if it may have been created
     * @throws InterruptedException if the thread was interrupted, and nothing was created
     */
    public Optional<String> createSequentialOnce(String parent, byte[] data, String id)
            throws KeeperException, InDoubtException, InterruptedException {
        List<Op> ops = Calls.prepare(settings, () -> {
            Calls.requireSafeId(id);
            Calls.require(!id.contains("/"), "the ID must not contain a slash");
            requireNonNull(data, "data");
            return fitting(
                    createEmpty(node(node(parent) + TOKENS + "/" + id)),
                    client.create(parent + "/" + id + "-", data, acl,
                            CreateMode.PERSISTENT_SEQUENTIAL));
        });
        Retry retry = Calls.as(settings, operation(Operation.IDEMPOTENT));
        return Calls.run(retry.with(options -> options.id = id), () -> {
            try {
                return enqueue(parent, ops);
            } catch (KeeperException.NoNodeException missing) {
                if (!tokenFailed(missing)) {
                    throw missing;
                }
            }
            try {
                handle().multi(List.of(createEmpty(parent + TOKENS)));
            } catch (KeeperException.NodeExistsException anotherCallWasFaster) {
                // The directory is all that was needed.
            }
            return enqueue(parent, ops);
        }, null);
    }

    private Optional<String> enqueue(String parent, List<Op> ops)
            throws KeeperException, InterruptedException {
        try {
            String path = ((OpResult.CreateResult) handle().multi(ops).get(1)).getPath();
            // The server's path includes the chroot and Curator's namespace.
            return Optional.of(parent + path.substring(path.lastIndexOf('/')));
        } catch (KeeperException.NodeExistsException exists) {
            if (tokenFailed(exists)) {
                return Optional.empty();
            }
            throw exists;
        }
    }

    private static boolean tokenFailed(KeeperException error) {
        return error.getResults() != null
                && ((OpResult.ErrorResult) error.getResults().get(0)).getErr() != 0;
    }

    /**
     * Sets a node's data only while a lock is held. A client can lose its session and its lock
     * without noticing, so the server checks the lock in the same transaction.
     *
     * @param lock the holder's own ephemeral sequential node, such as {@link
     *     RetryingCurator.Mutex#node}, and not the lock's directory
     * @param path the node to change
     * @param data its new data. A resend can set it twice, which raises the version twice.
     * @return the node's new {@code Stat}
     * @throws KeeperException if the data was not set, such as {@code NoNodeException} if the lock
     *     is lost
     * @throws InDoubtException if it may have been set, which can only be while the lock was held
     * @throws InterruptedException if the thread was interrupted, and nothing was set
     */
    public Stat setLocked(String lock, String path, byte[] data)
            throws KeeperException, InDoubtException, InterruptedException {
        List<Op> ops = Calls.prepare(settings, () -> {
            // Any other node can still exist, or exist again, when the lock has a new holder.
            Calls.require(SEQUENTIAL.matcher(node(lock)).matches(),
                    "the lock must be its holder's sequential node");
            Op set = client.setData(node(path), requireNonNull(data, "data"));
            return fitting(client.check(lock), set);
        });
        return Calls.run(Calls.as(settings, operation(Operation.IDEMPOTENT)),
                () -> ((OpResult.SetDataResult) handle().multi(ops).get(1)).getStat(), null);
    }

    private ZooKeeper handle() throws KeeperException {
        ZooKeeper handle;
        try {
            handle = requireNonNull(client.handles.call(), "the handle is null");
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new NotConnected();
        } catch (RuntimeException mistake) {
            throw new NoHandle(mistake);
        } catch (Exception outage) {
            throw (KeeperException) new NotConnected().initCause(outage);
        }
        ZooKeeper.States state = handle.getState();
        if (state == ZooKeeper.States.CLOSED) {
            throw new Expired();
        } else if (state.isAlive() && !state.isConnected()) {
            throw new NotConnected();
        }
        return handle;
    }

    private static Status notSent(Code code) {
        return Derrno.classify(Domain.ZOOKEEPER, code.intValue()).withFacts(Fact.NOT_SENT);
    }

    private Operation operation(Operation base) {
        return renewsSessions ? base.newSession() : base;
    }

    private Op createEmpty(String path) throws Exception {
        return client.create(path, new byte[0], acl, CreateMode.PERSISTENT);
    }

    private static String node(String path) {
        PathUtils.validatePath(requireNonNull(path, "path"));
        Calls.require(!path.equals("/"), "the path must name a node below the root");
        return path;
    }

    private List<Op> fitting(Op condition, Op write) throws IOException {
        List<Op> ops = List.of(condition, write);
        requireFits(new MultiOperationRecord(ops), write);
        return ops;
    }

    private void requireFits(Record request, Op write) throws IOException {
        var counter = new DataOutputStream(OutputStream.nullOutputStream());
        request.serialize(new BinaryOutputArchive(counter), "request");
        Record record = write.toRequestRecord();
        byte[] stored = record instanceof CreateRequest
                ? ((CreateRequest) record).getData()
                : ((SetDataRequest) record).getData();
        long size = Math.max((long) REQUEST_HEADER_SIZE + counter.size(),
                (long) READ_OVERHEAD + stored.length);
        if (size > maxSize) {
            throw new IllegalArgumentException("the data needs " + size
                    + " bytes with its overhead, but the limit (jute.maxbuffer) is " + maxSize);
        }
    }

    private RetryingZooKeeper with(Retry newSettings) {
        return new RetryingZooKeeper(client, renewsSessions, newSettings, acl, maxSize);
    }
}
