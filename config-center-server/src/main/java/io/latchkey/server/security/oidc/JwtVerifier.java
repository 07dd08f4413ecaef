package io.latchkey.server.security.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import java.net.MalformedURLException;
import java.net.URI;
import java.text.ParseException;
import java.util.Map;
import java.util.Set;

/** Verifies and parses the tokens that the provider has signed. Thread-safe; blocks while fetching keys. */
final class JwtVerifier {
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    private static final JOSEObjectTypeVerifier<SecurityContext> IDENTITY =
            new DefaultJOSEObjectTypeVerifier<>(JOSEObjectType.JWT, null);
    private static final JOSEObjectTypeVerifier<SecurityContext> ANY =
            new DefaultJOSEObjectTypeVerifier<>(JOSEObjectType.JWT, new JOSEObjectType("at+jwt"), null);

    private final TrustedIssuers issuers;
    private final JWKSource<SecurityContext> keys;

    /** Keys are fetched on demand, and again when a token is signed with an unknown key. */
    JwtVerifier(OidcDiscoveryMetadata provider, OidcHttpClient http) throws OidcSignInException {
        issuers = provider.issuers();
        try {
            keys = JWKSourceBuilder.create(URI.create(provider.keys()).toURL(), http)
                    .retrying(true)
                    .build();
        } catch (MalformedURLException | IllegalArgumentException e) {
            throw OidcSignInException.misconfigured("invalid jwks_uri '" + provider.keys() + "'");
        }
    }

    /** Returns the claims of an ID token, which must have been issued for this client and this sign-in. */
    Map<String, Object> verifyIdToken(String token, String clientId, String nonce) throws OidcSignInException {
        JWTClaimsSet exact = new JWTClaimsSet.Builder().claim("nonce", nonce).build();
        try {
            return claims(
                    token, IDENTITY, new DefaultJWTClaimsVerifier<>(clientId, exact, Set.of("sub", "exp", "iat")));
        } catch (ParseException | BadJOSEException | JOSEException e) {
            throw OidcSignInException.misconfigured(
                    "the identity provider's token failed validation: " + e.getMessage());
        }
    }

    /**
     * Returns the claims of another signed token for the same subject, or an empty map if this client cannot read it.
     */
    Map<String, Object> additionalClaims(String token, String subject) {
        JWTClaimsSet exact = new JWTClaimsSet.Builder().subject(subject).build();
        try {
            return claims(token, ANY, new DefaultJWTClaimsVerifier<>(exact, Set.of()));
        } catch (ParseException | BadJOSEException | JOSEException e) {
            return Map.of(); // Such a token may be opaque to the client.
        }
    }

    private Map<String, Object> claims(
            String token,
            JOSEObjectTypeVerifier<SecurityContext> type,
            DefaultJWTClaimsVerifier<SecurityContext> verifier)
            throws ParseException, BadJOSEException, JOSEException {
        DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
        processor.setJWSTypeVerifier(type);
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(ALGORITHMS, keys));
        processor.setJWTClaimsSetVerifier(verifier);
        JWTClaimsSet claims = processor.process(token, null);
        if (claims.getIssuer() == null || !issuers.names().contains(claims.getIssuer())) {
            throw new BadJWTException("the issuer is " + claims.getIssuer() + ", expected " + issuers.names());
        }
        return claims.getClaims();
    }
}
