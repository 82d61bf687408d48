namespace Procedures.Api.Application.Register;

/// <summary>A person's rating in one year: the current result and its history.</summary>
/// <param name="ByPost">the rating as the holder of a post, which is separate from the rating as a member</param>
/// <param name="Result">the grade, or why there is none</param>
/// <param name="Story">the rating's history in plain sentences, the earliest first</param>
public sealed record RatedYearView(
    int Year,
    bool ByPost,
    string Result,
    bool IsUnderReview,
    IReadOnlyList<string> Story
);
