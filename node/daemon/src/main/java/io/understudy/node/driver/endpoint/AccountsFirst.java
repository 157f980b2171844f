package io.understudy.node.driver.endpoint;

/** A new session refuses orders until its accounts were asked for: asks, and sends them again. */
final class AccountsFirst implements RequestStage {
  private static final String ACCOUNTS = "/v1/api/iserver/accounts";

  private final RequestStage next;

  AccountsFirst(RequestStage next) {
    this.next = next;
  }

  @Override
  public Response send(Request request, Caller caller) {
    Response response = next.send(request, caller);
    boolean wantsAccounts =
        response.status() == 500
            && !request.page().equals(ACCOUNTS)
            && response.text().contains("query /accounts");
    return wantsAccounts && next.send(Request.of("GET", ACCOUNTS), caller.forOwnRequest()).ok()
        ? next.send(request, caller)
        : response;
  }
}
