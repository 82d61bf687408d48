namespace Procedures.Rules;

/// <summary>
/// The rules or the competence table cannot answer what a workflow asks. If a token is moving, the token is parked. If a user is entering
/// data, the request is refused with the sentence, and no input is lost.
/// </summary>
public abstract class RuleFaultException : Exception
{
    private protected RuleFaultException(Text sentence)
        : base(sentence.En) => Sentence = sentence;

    /// <summary>What is missing and what to do, for an official.</summary>
    public Text Sentence { get; }
}

/// <summary>
/// No value of this rule holds on this day. The rule is misspelt, or the day is before the oldest text that we know.
/// </summary>
public sealed class RuleNotInForce(string ruleId, DateOnly on)
    : RuleFaultException(
        new(
            $"Chưa có giá trị của quy định “{ruleId}” cho ngày {on.Print()}. Đề nghị xem lại ngày đã nhập, hoặc báo quản trị bổ sung quy định.",
            $"The rule “{ruleId}” has no value for {on.Print()}. Check the date, or ask an administrator to add one."
        )
    )
{
    public string RuleId { get; } = ruleId;
    public DateOnly On { get; } = on;
}

/// <summary>
/// The rule has a different kind of content than the step needs, such as a share instead of a number of days.
/// </summary>
public sealed class UnfitRule(string ruleId, string actualKind, string expectedKind)
    : RuleFaultException(
        new(
            $"Quy định “{ruleId}” không dùng được ở bước này. Đề nghị báo quản trị xem lại quy trình.",
            $"The rule “{ruleId}” cannot be used in this step (found {actualKind}, expected {expectedKind}). Ask an "
                + "administrator to check the procedure."
        )
    )
{
    public string RuleId { get; } = ruleId;
}
