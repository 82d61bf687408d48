namespace Procedures.Workflows.Tests.Running;

/// <summary>A check compares a field with a value that an earlier step may have left empty.</summary>
public sealed class EmptyLimitTests
{
    private const string Announced = """{"announcedOn":"2026-02-26"}""";

    [Fact]
    public void An_empty_limit_refuses_nothing()
    {
        var @case = Signed("{}");

        @case.Completes("announce", data: Announced);

        @case.State.IsClosed.ShouldBeTrue();
    }

    [Fact]
    public void A_limit_that_is_given_refuses_an_earlier_date()
    {
        var @case = Signed("""{"signedOn":"2026-02-27"}""");

        var refusal = @case.Refuses(@case.Completing("announce", data: Announced), "invalid");

        refusal.Errors["announcedOn"].Single().Vi.ShouldBe("Quá sớm.");
    }

    private static ACase Signed(string data)
    {
        const string Announce = """
            { "fields": [{"id":"announcedOn","type":"date","vi":"Ngày công bố","required":true}],
              "checks": [{"id":"in-force","outcomes":["done"],"path":"announcedOn","vi":"Quá sớm.",
                          "that":{"field":"announcedOn","op":"at-least","value":{"field":"sign.signedOn"}}}] }
            """;
        var drawn = new WorkflowBuilder()
            .Task("sign", """{"fields":[{"id":"signedOn","type":"date","vi":"Ngày ký"}]}""")
            .Task("announce", Announce)
            .Finish("done");
        var @case = ACase.Of(drawn.Lines("sign > announce, announce > done"));
        @case.Completes("sign", data: data);
        return @case;
    }
}
