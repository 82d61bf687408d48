using Procedures.Api.Application.Cases.Forms;
using Procedures.Steps;
using static Procedures.Steps.VoteSheetFields;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>
/// The counts of a vote on a page. If there are as many votes as people present, every ballot was issued, collected and valid. The
/// engine knows that, so a page needs these counts only when votes are missing.
/// </summary>
internal static class VoteCounts
{
    private static readonly Text BallotHelp = new(
        "Phải ghi khi số phiếu đã đếm ít hơn số có mặt.",
        "Required if there are fewer votes than people present."
    );
    private static readonly Text AbstentionHelp = new("Không có thì để trống.", "Leave blank if there are none.");

    public static IReadOnlyList<FieldView> WithImpliedCountsOptional(IReadOnlyList<FieldView> fields, Language language)
    {
        // a poll's ballot may have several names or none, so its votes imply nothing
        if (!Has(Present) || Has(PollFields.Summoned))
            return fields;
        var isVotingFormUndecided = fields.Any(field => field is { Id: Form, Value: null, Options.Count: > 1 });
        return
        [
            .. fields.Select(field => field.Id is Issued or Collected or Valid or NoOpinion ? Optional(field) : field),
        ];

        bool Has(string id) => fields.Any(field => field.Id == id);

        FieldView Optional(FieldView count) =>
            count with
            {
                Required = false,
                MayBeDemanded = true,
                Follows = false,
                Shown = count.Shown || isVotingFormUndecided,
                Help = (count.Id == NoOpinion ? AbstentionHelp : BallotHelp).In(language),
            };
    }

    /// <summary>Whether the error of a count only repeats that of a count from which it follows.</summary>
    public static bool IsDerivedError(string path, Func<string, bool> isWrong) =>
        path switch
        {
            Issued or Collected or Valid => isWrong(Present),
            NoOpinion => isWrong(Present) || isWrong(For) || isWrong(Against),
            _ => false,
        };
}
