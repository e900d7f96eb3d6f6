package gotourl.replica;

import gotourl.concurrent.Causes;
import gotourl.outbound.OutboundException;
import gotourl.outbound.OutboundException.Kind;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Turns the S3 client's exceptions into messages that name the setting to check. They omit request
 * IDs, so that a lasting failure always has the same message.
 */
record S3Failures(String bucket, String endpoint) {

  /**
   * Finds the failure of a role or profile that is configured. The SDK reports it only as text, in
   * a list with the sources of credentials that are not.
   */
  private static final Pattern ROLE_FAILURE =
      Pattern.compile(
          "(?s)(?>, (?:WebIdentityTokenFile|Profile|Container)CredentialsProvider\\(.*?\\): )"
              + "(?!Either the environment|Profile file contained no|Cannot fetch credentials)"
              + "(.*?), \\w+CredentialsProvider\\(");

  IOException of(SdkException e) {
    return new IOException(e instanceof S3Exception refusal ? reason(refusal) : unreachable(e), e);
  }

  IOException notS3(String symptom) {
    return new IOException(notS3Message(symptom));
  }

  private String notS3Message(String symptom) {
    return endpoint
        + " does not answer like an S3 service ("
        + symptom
        + "); check -replica-endpoint, which must not include the bucket's name";
  }

  private String reason(S3Exception e) {
    String code = Objects.requireNonNullElse(e.awsErrorDetails().errorCode(), "");
    String answer =
        Stream.of(Integer.toString(e.statusCode()), code, e.awsErrorDetails().errorMessage())
            .filter(part -> part != null && !part.isEmpty())
            .collect(Collectors.joining(" "));
    return switch (code) {
      case "NoSuchBucket" ->
          "the bucket \"" + bucket + "\" does not exist at " + endpoint + "; create it first";
      case "NoSuchKey" -> notS3Message("status " + answer); // It took the bucket for an object.
      case "InvalidBucketName" -> "\"" + bucket + "\" is not a valid bucket name";
      case "InvalidAccessKeyId" ->
          endpoint + " does not know the access key; check AWS_ACCESS_KEY_ID and -replica-endpoint";
      case "SignatureDoesNotMatch" -> "the secret key is wrong; check AWS_SECRET_ACCESS_KEY";
      case "ExpiredToken", "InvalidToken" ->
          "the session token is invalid or has expired; check AWS_SESSION_TOKEN";
      case "AccessDenied", "Unauthorized" ->
          "access is denied; the credentials must allow listing the bucket \""
              + bucket
              + "\", and reading, writing and deleting its objects";
      case "RequestTimeTooSkewed" ->
          "this machine's clock differs too much from the clock of " + endpoint;
      case "AuthorizationHeaderMalformed",
          "PermanentRedirect",
          "InvalidRegion",
          "InvalidRegionName" ->
          "the region is wrong (" + answer + "); check AWS_REGION";
      case String _ when code.contains("Quota") || e.statusCode() == 507 ->
          "the bucket is full (" + answer + ")";
      case String _ when code.isEmpty() && e.statusCode() < 429 -> notS3Message("status " + answer);
      default -> endpoint + " responded with " + answer;
    };
  }

  private String unreachable(SdkException e) {
    String message = String.valueOf(e.getMessage()).replaceAll(", Request ID: [^)]*", "");
    if (message.startsWith("Unable to load credentials")) {
      Matcher role = ROLE_FAILURE.matcher(message.substring(message.indexOf(": [") + 1));
      return role.find()
          ? "cannot get the credentials of the role or profile: " + role.group(1)
          : "there are no credentials; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use a profile or a role";
    }
    OutboundException failure = Causes.find(e, OutboundException.class).orElse(null);
    if (failure != null && failure.kind() == Kind.DNS) {
      return "the host of " + endpoint + " is unknown; check -replica-endpoint";
    }
    if (failure instanceof OutboundException.Unreachable) {
      return "cannot connect to " + endpoint + "; check -replica-endpoint and the network";
    }
    if (failure != null && failure.kind() == Kind.TIMEOUT) {
      return endpoint + " did not respond in time";
    }
    return Causes.find(e, SSLException.class)
        .map(tls ->
            "the TLS connection to "
                + endpoint
                + " failed ("
                + tls.getMessage()
                + "); check the endpoint's scheme, or add its authority with SSL_CERT_FILE")
        .orElse("the request to " + endpoint + " failed: " + message);
  }
}
