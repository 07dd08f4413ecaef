package io.latchkey.testing.model;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reference model of a namespace's review requests. A request is addressed by the key of any of its drafts. */
record ReviewRequests(Run run, Namespace namespace) {
    /** Returns all drafts of the requests that contain any of these keys. */
    TreeMap<String, Namespace.Draft> of(Collection<String> keys) {
        List<String> ids = keys.stream()
                .map(namespace.drafts::get)
                .filter(Objects::nonNull)
                .map(Namespace.Draft::request)
                .toList();
        TreeMap<String, Namespace.Draft> drafts = new TreeMap<>(namespace.drafts);
        drafts.values().removeIf(draft -> !ids.contains(draft.request()));
        return drafts;
    }

    TreeMap<String, Namespace.Draft> of(String key) {
        return of(List.of(key));
    }

    static Stream<Actor> authors(Namespace.Draft draft) {
        return Stream.concat(Stream.of(draft.author()), draft.editors().stream());
    }

    boolean isAuthor(Actor actor, String key) {
        return of(key).values().stream().flatMap(ReviewRequests::authors).anyMatch(author -> author.person() == actor);
    }

    private int required(String key) {
        return of(key).values().stream().flatMap(ReviewRequests::authors).anyMatch(Actor.BOT::equals) ? 2 : 1;
    }

    private List<Actor> counted(Collection<Actor> reviewers, String key) {
        return reviewers.stream()
                .filter(actor -> run.accounts.get(actor).canReview(namespace, key))
                .toList();
    }

    boolean isApproved(String key) {
        return of(key).entrySet().stream()
                .allMatch(each ->
                        counted(each.getValue().approvers(), each.getKey()).size() >= required(key));
    }

    boolean approversRemain(Namespace.Pending change) {
        return Stream.of(Actor.values())
                .filter(actor -> change.origin().approvedBy().contains(actor.userName()))
                .allMatch(actor -> change.values().keySet().stream()
                        .anyMatch(key -> run.accounts.get(actor).canReview(namespace, key)));
    }

    private static List<Object> view(Actor actor, Stream<Namespace.Draft> drafts) {
        return List.of(actor, drafts.map(Namespace.Draft::id).collect(Collectors.toSet()));
    }

    void see(Actor actor, String key) {
        run.seenDrafts.put(List.of(actor, key), namespace.drafts.get(key));
        run.seenRequests.add(view(actor, of(key).values().stream()));
    }

    /** Checks that what is published of each request is exactly what its approvers saw. */
    void checkSeen(Collection<Namespace.Draft> published) {
        for (Namespace.Draft draft : published) {
            for (Actor approver : draft.approvers()) {
                Invariant.REVIEWED.check(
                        run.seenRequests.contains(view(
                                approver,
                                published.stream()
                                        .filter(other -> other.request().equals(draft.request())))),
                        () -> approver.userName() + " never saw request " + draft.request() + " as it was published");
            }
        }
    }

    void approve(Actor actor, Set<String> listed) {
        Map<String, Namespace.Draft> drafts = of(listed);
        boolean whole = drafts.entrySet().stream()
                .allMatch(each -> listed.contains(each.getKey())
                        || each.getValue().partial().contains(actor)
                        || each.getValue().approvers().contains(actor));
        for (String key : whole ? drafts.keySet() : listed) {
            Namespace.Draft draft = drafts.get(key);
            List<Actor> all = new ArrayList<>(counted(draft.approvers(), key));
            Set<Actor> partial = new TreeSet<>(counted(draft.partial(), key));
            if (whole) {
                partial.remove(actor);
                all.remove(actor);
                all.add(actor);
            } else {
                partial.add(actor);
            }
            namespace.drafts.put(
                    key, draft.withReview(all.subList(Math.max(0, all.size() - required(key)), all.size()), partial));
        }
    }

    void clearReviews(Collection<String> keys) {
        of(keys).forEach((key, draft) -> namespace.drafts.put(key, draft.withApprovers(List.of())));
    }

    /** Without review, versions do not protect a reviewer from changes to other drafts, so reviewers read the rest again. */
    void remove(Collection<String> keys) {
        if (!namespace.policy().review()) {
            Set<String> rest = of(keys).keySet();
            rest.removeAll(keys);
            run.seenDrafts.keySet().removeIf(seen -> rest.contains((String) seen.get(1)));
        }
        clearReviews(keys);
        namespace.drafts.keySet().removeAll(keys);
    }

    void discard(Actor actor, String key) {
        TreeMap<String, Namespace.Draft> rest = of(key);
        Set<Actor> editors = new TreeSet<>(rest.remove(key).editors());
        editors.add(actor);
        remove(List.of(key));
        if (namespace.policy().review() && !rest.isEmpty()) {
            rewrite(rest.firstKey(), rest.firstEntry().getValue(), editors);
        }
    }

    /** Gives a draft a new version with the request and plan of another. */
    private void rewrite(String key, Namespace.Draft like, Set<Actor> moreEditors) {
        Namespace.Draft draft = namespace.drafts.get(key);
        Set<Actor> editors = new TreeSet<>(draft.editors());
        editors.addAll(moreEditors);
        int version = run.inspect(namespace.path() + "/drafts").list("drafts").stream()
                .filter(each -> each.getString("key").equals(key))
                .findFirst()
                .orElseThrow()
                .getInteger("version");
        namespace.drafts.put(
                key,
                new Namespace.Draft(
                        run.nextId(),
                        version,
                        draft.value(),
                        draft.base(),
                        draft.author(),
                        List.of(),
                        like.audience(),
                        like.plan(),
                        like.request(),
                        Set.of(),
                        editors));
    }

    /** The gray release rules and the plan of a draft, either of which may be null. */
    record Delivery(Audience audience, Plan plan) {
        static final Delivery DIRECT = new Delivery(null, null);

        static Delivery of(Namespace.Draft draft) {
            return new Delivery(draft.audience(), draft.plan());
        }
    }

    /**
     * Predicts a save, and returns what applies the drafts in its response to the model.
     *
     * @param companion a key whose request the drafts are added to, or null
     */
    Consumer<List<JsonObject>> predictSave(
            Attempt attempt, Map<String, String> changes, Delivery requested, String companion) {
        List<String> touched = Stream.concat(Stream.ofNullable(companion), changes.keySet().stream())
                .filter(namespace.drafts::containsKey)
                .toList();
        List<String> joined = companion != null || namespace.policy().review()
                ? touched
                : touched.stream()
                        .filter(key -> Delivery.of(namespace.drafts.get(key)).equals(requested))
                        .limit(1)
                        .toList();
        String request =
                joined.isEmpty() ? null : namespace.drafts.get(joined.get(0)).request();
        Map<String, Namespace.Draft> others = of(joined);
        others.keySet().removeAll(changes.keySet());
        List<Delivery> candidates = others.isEmpty() || !requested.equals(Delivery.DIRECT)
                ? List.of(requested)
                : others.values().stream().map(Delivery::of).distinct().toList();
        Delivery delivery = candidates.get(0);
        others.values()
                .removeIf(draft ->
                        draft.request().equals(request) && Delivery.of(draft).equals(delivery));
        attempt.writes(changes.keySet()).writes(others.keySet()).rejectIf(candidates.size() > 1, Rejection.CONFLICT);
        return saved -> {
            String id = Objects.requireNonNullElse(request, saved.get(0).getString("request"));
            clearReviews(touched);
            remove(changes.keySet());
            for (JsonObject draft : saved) {
                String key = draft.getString("key");
                namespace.drafts.put(
                        key,
                        new Namespace.Draft(
                                run.nextId(),
                                draft.getInteger("version"),
                                changes.get(key),
                                namespace.liveVersion(key),
                                attempt.actor,
                                List.of(),
                                delivery.audience(),
                                delivery.plan(),
                                id,
                                Set.of(),
                                Set.of()));
            }
            others.keySet()
                    .forEach(key ->
                            rewrite(key, namespace.drafts.get(saved.get(0).getString("key")), Set.of(attempt.actor)));
        };
    }
}
