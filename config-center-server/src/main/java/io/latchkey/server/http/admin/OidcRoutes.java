package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.account.AccessChangeException;
import io.latchkey.server.security.authz.LoginSession;
import io.latchkey.server.security.authz.OidcUser;
import io.latchkey.server.security.authz.ProviderAccount;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.security.authz.User;
import io.latchkey.server.security.oidc.OidcConfig;
import io.latchkey.server.security.oidc.OidcProvider;
import io.latchkey.server.security.oidc.OidcSignInException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** SSO endpoints, which redirect users to the identity provider and handle the callback. */
public final class OidcRoutes {
    private static final String COOKIE = "latchkey-sign-in";
    private static final long COOKIE_SECONDS = 600;
    /** The parameters that providers are known to add to the callback URL. They may add others. */
    private static final String[] CALLBACK_PARAMETERS = {
        "code",
        "state",
        "error",
        "error_description",
        "error_uri",
        "session_state",
        "iss",
        "scope",
        "authuser",
        "prompt",
        "hd"
    };

    /**
     * A page is used instead of a redirect, because browsers do not send same-site cookies after a cross-site redirect.
     * The URL is relative, because a proxy may add a path prefix.
     */
    private static final Buffer CONTINUE_PAGE = Buffer.buffer("<!doctype html><meta charset=\"utf-8\">"
            + "<meta http-equiv=\"refresh\" content=\"0;url=../../../\"><title>Latchkey</title>"
            + "<a href=\"../../../\">Signed in</a>");

    private static final Logger log = LoggerFactory.getLogger(OidcRoutes.class);
    private static final int NAME_MAX = 100;

    private static final Set<OidcSignInException.FailureType> FOR_ADMINISTRATORS =
            Set.of(OidcSignInException.FailureType.SET_UP_WRONGLY, OidcSignInException.FailureType.UNREACHABLE);

    private final RateLimitedLogger quietLog = new RateLimitedLogger(log, System::nanoTime);
    private final HttpLoopContext loop;

    public OidcRoutes(HttpLoopContext loop) {
        this.loop = loop;
    }

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, "/api/v1/access/provider", RequiredPermission.NOTHING, this::begin),
                Endpoint.of(GET, OidcConfig.CALLBACK, RequiredPermission.NOTHING, this::callback, CALLBACK_PARAMETERS)
                        .ignoringUnknownQuery());
    }

    private OidcProvider provider() {
        OidcProvider provider = loop.dependencies().provider();
        if (provider == null) {
            throw ProblemException.notFound("single sign-on is not configured on this server; set http.oidcIssuer");
        }
        return provider;
    }

    private void begin(ApiRequest request) {
        respond(request, () -> {
            OidcProvider provider = provider();
            return request.context()
                    .vertx()
                    .executeBlocking(() -> provider.begin(loop.wallClockMs()), false)
                    .map(way -> {
                        request.context().response().addCookie(cookie(request, way.cookie(), COOKIE_SECONDS));
                        return new ApiResponse(302, Map.of("Location", way.address()), (Buffer) null);
                    });
        });
    }

    /** Responds to a rejection with an HTML page for browsers, and with the usual problem document otherwise. */
    private void respond(ApiRequest request, Supplier<Future<ApiResponse>> work) {
        Future<ApiResponse> reply = Future.succeededFuture().compose(begun -> work.get());
        request.respond(reply.recover(reason -> {
            OidcSignInException refused = reason instanceof OidcSignInException known ? known : null;
            ProblemException problem = refused == null
                    ? ProblemException.of(reason, true)
                    : ProblemException.unauthenticated(String.valueOf(refused.getMessage()));
            if (refused != null && FOR_ADMINISTRATORS.contains(refused.kind())) {
                quietLog.warn(refused.kind().name(), "SSO sign-in failed: " + problem.detail());
            }
            HttpServerRequest from = request.context().request();
            return SignInPage.isAcceptedBy(from)
                    ? Future.succeededFuture(SignInPage.reply(from, refused == null ? null : refused.kind(), problem))
                    : Future.failedFuture(problem);
        }));
    }

    private Cookie cookie(ApiRequest request, String value, long seconds) {
        return Cookie.cookie(COOKIE, value)
                .setPath("/")
                .setHttpOnly(true)
                .setSecure(loop.config().proxies().isSecure(request.context().request()))
                .setSameSite(CookieSameSite.LAX)
                .setMaxAge(seconds);
    }

    private void callback(ApiRequest request) {
        respond(request, () -> {
            OidcProvider provider = provider();
            loop.requireServing();
            String secret = TokenFormat.generateSecret(loop.passwords().random());
            return request.context()
                    .vertx()
                    .executeBlocking(() -> authenticate(request, provider), false)
                    .recover(refused -> deprovision(request, refused))
                    .compose(user -> signIn(request, user, secret))
                    .map(done -> {
                        request.context().response().addCookie(cookie(request, "", 0));
                        request.context()
                                .response()
                                .addCookie(LoginRoutes.cookie(loop, request, secret, LoginRoutes.SESSION_MS));
                        return new ApiResponse(200, Map.of("Content-Type", "text/html; charset=utf-8"), CONTINUE_PAGE);
                    });
        });
    }

    /** Blocks. */
    private OidcProvider.AuthenticatedUser authenticate(ApiRequest request, OidcProvider provider)
            throws OidcSignInException {
        Cookie cookie = request.context().request().getCookie(COOKIE);
        String begun = cookie == null ? "" : cookie.getValue();
        String state = Objects.requireNonNullElse(request.query("state"), "");
        String error = request.query("error");
        if (error != null) {
            throw provider.declined(begun, state, error, request.query("error_description"), loop.wallClockMs());
        }
        return provider.complete(
                begun, state, Objects.requireNonNullElse(request.query("code"), ""), loop.wallClockMs());
    }

    /**
     * Immediately revokes the access of a user who has left the mapped groups. Fails with the original sign-in error.
     */
    private Future<OidcProvider.AuthenticatedUser> deprovision(ApiRequest request, Throwable refused) {
        OidcProvider.AuthenticatedUser left = refused instanceof OidcSignInException reason ? reason.person() : null;
        if (left == null) {
            return Future.failedFuture(refused);
        }
        RequestAttribution provider = request.caller().attribution().withIdentity(left.issuer());
        return loop.accessWriter()
                .perform(provider, change -> change.deprovision(new ProviderAccount(left.issuer(), left.subject())))
                .transform(done -> {
                    if (done.failed()) {
                        log.warn(
                                "{} keeps permissions that the identity provider has revoked",
                                left.name(),
                                done.cause());
                    }
                    return Future.failedFuture(refused);
                });
    }

    private Future<?> signIn(ApiRequest request, OidcProvider.AuthenticatedUser authenticated, String secret) {
        String wanted = toUserName(authenticated.name());
        RequestAttribution by = request.caller().attribution();
        ProviderAccount account = new ProviderAccount(authenticated.issuer(), authenticated.subject());
        long today = TimeUnit.MILLISECONDS.toDays(loop.wallClockMs());
        OidcUser person = new OidcUser(account, authenticated.names(), today);
        // Attribute the change to the provider, because the local user name may differ from the reported one.
        return loop.accessWriter()
                .perform(by.withIdentity(authenticated.issuer()), change -> {
                    if (change.policy().isOpen()) {
                        throw AccessChangeException.conflict(
                                "no user exists yet; an administrator must create the first user before SSO can be used");
                    }
                    change.provisionOidcUser(person, wanted, authenticated.roles());
                })
                .map(tree ->
                        Objects.requireNonNull(loop.policy(tree).user(account)).name())
                .compose(name -> loop.accessWriter().perform(by.withIdentity(name), change -> {
                    User user = change.policy().user(account);
                    if (user == null || user.disabled()) {
                        throw AccessChangeException.conflict("the user was removed or disabled during sign-in");
                    }
                    change.put(secret, LoginSession.of(user, loop.wallClockMs() + LoginRoutes.SESSION_MS));
                }));
    }

    /** Converts a directory name such as {@code o'neil} or {@code DOMAIN\\ann} to a valid user name. */
    private static String toUserName(String notified) {
        String name = notified.replaceAll("[^\\p{L}\\p{N}._@+-]+", "-").replaceFirst("^[._@+-]+", "");
        String cut = name.length() > NAME_MAX ? name.substring(0, NAME_MAX) : name;
        if (!User.isValidName(cut)) {
            throw ProblemException.unauthenticated(
                    "the identity provider returned an invalid user name '" + notified + "': " + User.NAME_RULE);
        }
        return cut;
    }

    /** The HTML page that explains why an SSO sign-in failed and what to do next. */
    private static final class SignInPage {
        private static final PageText ENGLISH = new PageText(
                "en",
                "Sign-in failed",
                "Sign in again",
                "Go to the home page",
                "Details for administrators",
                "This sign-in has expired or was started in another browser. Sign in again.",
                "The identity provider denied the sign-in, or you canceled it.",
                "You are authenticated, but none of your groups has a role in Latchkey. Ask a Latchkey administrator"
                        + " to assign a role to one of your groups, or to add you to a group that has one.",
                "The identity provider is not responding. Try again in a few minutes, or sign in with a Latchkey"
                        + " password or access token.",
                "Single sign-on is misconfigured. Send this page to a Latchkey administrator.",
                "Latchkey could not sign you in. Send this page to a Latchkey administrator.",
                "Latchkey is temporarily unavailable. Try again in a few seconds.");
        private static final PageText CHINESE = new PageText(
                "zh",
                "登录未成功",
                "重新登录",
                "返回首页",
                "供管理员参考",
                "本次登录是在另一个浏览器中开始的，或者已经超时。请重新登录。",
                "公司账号登录拒绝了您的请求，或者您已取消登录。",
                "公司账号有效，但您所在的用户组都没有使用 Latchkey 的权限。请联系 Latchkey 管理员，为您的某个用户组分配角色，或将您加入已有角色的用户组。",
                "公司账号登录服务暂时没有响应，请几分钟后重试。如果您有 Latchkey 的密码或令牌，可以先用它登录。",
                "公司账号登录服务与 Latchkey 的配置不匹配。请将此页面转给 Latchkey 管理员。",
                "Latchkey 无法为您登录。请将此页面转给 Latchkey 管理员。",
                "Latchkey 暂时不可用，请几秒钟后重试。");

        private record PageText(
                String language,
                String title,
                String again,
                String home,
                String administrators,
                String beginAgain,
                String declined,
                String noRole,
                String unreachable,
                String setUpWrongly,
                String refused,
                String notReady) {
            String what(OidcSignInException.@Nullable FailureType kind, ProblemException problem) {
                if (kind == null) {
                    return problem.isRetryable() ? notReady : refused;
                }
                return switch (kind) {
                    case BEGIN_AGAIN -> beginAgain;
                    case DECLINED -> declined;
                    case NO_ROLE -> noRole;
                    case UNREACHABLE -> unreachable;
                    case SET_UP_WRONGLY -> setUpWrongly;
                };
            }
        }

        private SignInPage() {}

        /** Returns whether the request is a browser navigation. Other clients get a JSON problem document. */
        static boolean isAcceptedBy(HttpServerRequest request) {
            String accepted = request.getHeader("Accept");
            return accepted != null && accepted.contains("text/html");
        }

        /** @param kind the failure type, or null if the failure is unrelated to the provider */
        static ApiResponse reply(
                HttpServerRequest request, OidcSignInException.@Nullable FailureType kind, ProblemException problem) {
            PageText words = prefersChinese(request.getHeader("Accept-Language")) ? CHINESE : ENGLISH;
            String page = """
                    <!doctype html>
                    <html lang="%s">
                    <meta charset="utf-8">
                    <meta name="viewport" content="width=device-width, initial-scale=1">
                    <meta name="color-scheme" content="light dark">
                    <title>%s - Latchkey</title>
                    <link rel="stylesheet" href="../../../css/all.css">
                    <dialog open class="door" aria-labelledby="door">
                      <header class="row"><span class="brand"><img src="../../../favicon.svg" alt="">Latchkey</span></header>
                      <form class="panel tight">
                        <h1 id="door">%s</h1>
                        <p>%s</p>
                        <p><a href="provider">%s</a></p>
                        <p><a href="../../../">%s</a></p>
                        <h2>%s</h2>
                        <p class="quiet" lang="en">%s</p>
                      </form>
                    </dialog>
                    """.formatted(
                            words.language(),
                            words.title(),
                            words.title(),
                            words.what(kind, problem),
                            words.again(),
                            words.home(),
                            words.administrators(),
                            escape(problem.detail()));
            Map<String, String> headers =
                    Map.of("Content-Type", "text/html; charset=utf-8", "Vary", "Accept, Accept-Language");
            return new ApiResponse(problem.status(), headers, Buffer.buffer(page));
        }

        /** Browsers list languages in order of user preference. */
        private static boolean prefersChinese(@Nullable String languages) {
            for (String language : languages == null ? new String[0] : languages.split(",", 20)) {
                String name = language.strip().toLowerCase(Locale.ROOT);
                if (name.startsWith("zh") || name.startsWith("en")) {
                    return name.startsWith("zh");
                }
            }
            return false;
        }

        private static String escape(String text) {
            return text.replace("&", "&amp;")
                    .replace("<", "&lt;")
                    .replace(">", "&gt;")
                    .replace("\"", "&quot;");
        }
    }
}
