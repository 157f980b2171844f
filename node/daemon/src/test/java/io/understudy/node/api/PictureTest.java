package io.understudy.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.GetPictureRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a gateway's program shows, for operators alone. */
class PictureTest {
  private static final byte[] PNG = {(byte) 0x89, 'P', 'N', 'G'};

  private final FakeNodeControl control = new FakeNodeControl(new ClusterScript().status());
  private final InProcessApi api = new InProcessApi(control);

  @AfterEach
  void close() {
    api.close();
  }

  private static byte[] picture(Channel channel, String gateway) {
    return ControlPlaneGrpc.newBlockingStub(channel)
        .getPicture(GetPictureRequest.newBuilder().setGateway(gateway).build())
        .getPng()
        .toByteArray();
  }

  private static StatusRuntimeException refusal(Channel channel, String gateway) {
    return catchThrowableOfType(StatusRuntimeException.class, () -> picture(channel, gateway));
  }

  @Test
  void anOperatorGetsIt() {
    control.picture(PNG);
    assertThat(picture(api.operator(), "live")).isEqualTo(PNG);
    assertThat(refusal(api.as(CallerRole.VIEWER, "vera"), "live").getStatus().getCode())
        .isEqualTo(Status.Code.PERMISSION_DENIED);
  }

  @Test
  void aSentenceSaysWhyThereIsNone() {
    StatusRuntimeException none = refusal(api.operator(), "live");
    assertThat(none.getStatus().getDescription()).isEqualTo("The program does not run");
    assertThat(ErrorInfos.of(none).getReason()).isEqualTo("NO_PICTURE");
    assertThat(refusal(api.operator(), "other").getStatus().getCode())
        .isEqualTo(Status.Code.NOT_FOUND);
    control.picture(new byte[4 << 20]);
    assertThat(refusal(api.operator(), "live").getStatus().getDescription())
        .contains("4194304 bytes");
  }
}
