using Procedures.Definitions;

namespace Procedures.Requests;

/// <summary>The part that the cases of a workflow play in a request.</summary>
public enum RequestRole
{
    /// <summary>A committee asks the units below it. The workflow has <c>"request": true</c>.</summary>
    Asks,

    /// <summary>One unit answers. The workflow is embedded in the one that asks.</summary>
    Answers,
}

/// <summary>The ids of the steps and interrupts that the code relies on.</summary>
public static class RequestSteps
{
    /// <summary>In a request: its form; the campaign of its answers; the task to close it; the wait for its repetition.</summary>
    public const string Ask = "ask",
        Collect = "collect",
        Review = "review",
        Repeat = "repeat";

    /// <summary>Interrupts of a request.</summary>
    public const string Close = "close",
        StopRepeating = "stop-repeating";

    /// <summary>In an answer: its form; the campaign of the units that it was passed on to; sending their totals upwards.</summary>
    public const string Answer = "answer",
        Below = "below",
        SumUp = "sum-up";

    /// <summary>The outcomes of <see cref="Answer"/>. The first is also that of <see cref="Ask"/> and <see cref="SumUp"/>.</summary>
    public const string Send = "send",
        PassOn = "pass-on";

    /// <summary>The interrupt that returns an answer. Its page is <c>/cases/{id}/interrupt/return</c>.</summary>
    public const string Return = "return";

    /// <summary>The result of an answer that had been sent when its request closed.</summary>
    public const string Answered = "answered";
}

/// <summary>The ids of the fields that the code relies on.</summary>
public static class RequestFields
{
    /// <summary>Fields of <see cref="RequestSteps.Ask"/>. An answer has a <see cref="Note"/> too.</summary>
    public const string Name = "name",
        Note = "note",
        Questions = "questions",
        Scope = "scope",
        Units = "units",
        Due = "due",
        Repeats = "repeats";

    /// <summary>Columns of <see cref="Questions"/>. Options and columns are written one to a line.</summary>
    public const string Text = "text",
        Kind = "kind",
        Items = "items",
        NumberColumns = "numberColumns",
        Figure = "figure";

    /// <summary>The column of <see cref="Units"/>.</summary>
    public const string Unit = "organisation";

    /// <summary>Fields of <see cref="RequestSteps.Answer"/>, for passing it on.</summary>
    public const string PassTo = "passTo",
        PassDue = "passDue";

    /// <summary>Returns the id of the option that stands for a member of an enum.</summary>
    public static string IdOf<T>(T member)
        where T : struct, Enum => member.ToString().ToLowerInvariant();

    internal static T EnumAt<T>(JsonElement form, string field, T otherwise)
        where T : struct, Enum =>
        Enum.GetValues<T>().FirstOrDefault(member => IdOf(member) == Value.TextAt(form, field), otherwise);
}
