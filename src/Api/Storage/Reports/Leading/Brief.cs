namespace Procedures.Api.Storage.Reports.Leading;

/// <summary>A leader's weekly brief in words. The page, the email and the Word file all show this. Addresses begin with "/".</summary>
/// <param name="Week">the name of the week, such as "Tuần 14/06"</param>
/// <param name="Headline">the worst news in one sentence; if there is none, the week's change</param>
/// <param name="AsOf">the time of the figures, such as "Số liệu lúc 07:45 14/06/2027"</param>
/// <param name="Needs">at most three things that need the reader's attention</param>
/// <param name="Changes">the figures that moved, the worse ones first</param>
public sealed record Brief(string Unit, string Week, string Headline, string AsOf, BriefPart Needs, BriefPart Changes)
{
    /// <summary>Says how much work the reader has, where the brief does not name all of it.</summary>
    public string? MoreWork { get; init; }

    /// <summary>Everything that is wrong, the worst first. The first page has the same lines.</summary>
    public IReadOnlyList<NewsLine> News { get; init; } = [];

    /// <summary>The results of recent follow-ups. Null if there were none.</summary>
    public FollowUpTally? Urged { get; init; }

    /// <summary>The saved views that the reader has in the brief. Null if there are none.</summary>
    public BriefPart? Reports { get; init; }
}

public sealed record BriefPart(string Title, ImmutableArray<BriefLine> Lines);

/// <param name="State">"Quá hạn 3 ngày", "104 → 86"</param>
public sealed record BriefLine(string Title, string Note, string State, string Button, string Address, bool IsPressing);
