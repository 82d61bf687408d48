using Procedures.Definitions;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>Something a meeting decides by member card.</summary>
/// <param name="Threshold">rule of the share that it needs</param>
/// <param name="Required">true: the motion must be put; false: its row may be removed from the form</param>
/// <param name="When">it is put only while this holds; null: always</param>
public sealed record Motion(string Id, Text Label, string Threshold, bool Required, Condition? When = null)
{
    private static readonly string[] CountFieldIds =
    [
        MeetingFields.For,
        MeetingFields.Against,
        MeetingFields.NoOpinion,
    ];

    private static readonly Text MissingCountError = new(
        "Chưa ghi kết quả biểu quyết. Đề nghị đánh dấu “Tất cả tán thành”, hoặc ghi số phiếu.",
        "The result of the vote is missing. Tick “All in favour”, or enter the votes."
    );

    /// <summary>
    /// The meeting cannot continue unless the motion is adopted. For example, a congress needs its presidium.
    /// </summary>
    public bool MustPass { get; init; }

    /// <summary>The meeting has worded the motion itself. The workflow does not name it.</summary>
    public bool IsOwn => OwnRow is not null;

    private int? OwnRow { get; init; }

    /// <summary>Whether the meeting's form has any votes for the motion, or says that all were in favour.</summary>
    public bool HasCount(JsonElement form) => HasOwnCount(form) || IsUnanimous(form);

    /// <summary>Says what the form must still state about the motion's votes, and where; null: nothing.</summary>
    /// <param name="isCountImplied">false if people came or left, so that "all in favour" gives no number</param>
    internal (string Path, Text Sentence)? MissingIn(JsonElement form, bool isCountImplied)
    {
        if (!HasCount(form))
            return (MeetingFields.AllInFavour, MissingCountError);
        if (IsUnanimous(form) && !isCountImplied)
            return (
                PathIn(form),
                new(
                    $"{Label.Vi}: có người đến muộn hoặc về sớm, nên đề nghị ghi số tán thành.",
                    $"{Label.En}: people came or left during the meeting, so enter the votes in favour."
                )
            );
        if (IsUnanimous(form) || !Value.GetValue(RowIn(form)!.Value, MeetingFields.For).IsEmpty)
            return null;
        return (PathIn(form), new($"{Label.Vi}: đề nghị ghi số tán thành.", $"{Label.En}: enter the votes in favour."));
    }

    /// <summary>The error for a motion that must pass and was rejected.</summary>
    internal Text RejectionError(MotionCount votes)
    {
        var result = votes.Result(Label);
        return new(
            $"{result.Vi} Đề nghị trình phương án khác, rồi ghi lần biểu quyết đã thông qua.",
            $"{result.En} Put another proposal to the meeting, and enter the vote that adopts it."
        );
    }

    private bool HasOwnCount(JsonElement form) =>
        RowIn(form) is { } row && CountFieldIds.Any(count => !Value.GetValue(row, count).IsEmpty);

    private bool IsUnanimous(JsonElement form) =>
        !IsOwn && !HasOwnCount(form) && Value.GetValue(form, MeetingFields.AllInFavour).YesNo == true;

    /// <summary>Reads the motions that a meeting has worded itself. A row without wording is skipped.</summary>
    internal static IEnumerable<Motion> ReadOwnMotions(JsonElement form, string threshold) =>
        from row in form.ItemsOf(MeetingFields.OwnMotions).Index()
        let words = Value.GetValue(row.Item, MeetingFields.Wording).Print().TrimEnd('.', ' ')
        where words.Length > 0
        select new Motion($"own-{row.Index + 1}", new(words), threshold, Required: false) { OwnRow = row.Index };

    internal bool IsPut(StepContext context) => When?.Holds(context.Values) != false;

    /// <summary>Returns the row of the form that holds the motion's counts; null if there is none.</summary>
    internal JsonElement? RowIn(JsonElement form) =>
        IndexIn(form) is { } index ? form.ItemsOf(RepeatFieldId).ElementAt(index) : null;

    /// <summary>Returns the form path at which an error of the counts is shown.</summary>
    internal string PathIn(JsonElement form) => $"{RepeatFieldId}[{IndexIn(form) ?? 0}].{MeetingFields.For}";

    private string RepeatFieldId => IsOwn ? MeetingFields.OwnMotions : MeetingFields.Motions;

    private int? IndexIn(JsonElement form)
    {
        if (OwnRow is { } own)
            return own;
        var ids = form.ItemsOf(RepeatFieldId).Select(row => Value.GetValue(row, MeetingFields.Motion).Print()).ToList();
        return ids.Contains(Id) ? ids.IndexOf(Id) : null;
    }
}
