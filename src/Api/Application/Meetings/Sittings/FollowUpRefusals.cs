using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Sittings;

/// <summary>
/// Says why a correction cannot be applied to another record of the same meeting, and what to do first.
/// </summary>
internal static class FollowUpRefusals
{
    private const string Code = "correction-blocked";

    /// <summary>Whether the step has no form to correct, for example because its case was discarded.</summary>
    public static bool MeansNoRecord(Refusal refusal) =>
        refusal.Code == CorrectionRights.CannotCorrectCode
        || refusal.Code == Refusal.CaseClosed.Code
        || refusal.Code == Refusal.NoSuchCase.Code;

    public static Refusal ToRefusal(CaseState other, Text step, Refusal refusal)
    {
        var name = $"{other.Number} ({other.Name})";
        if (refusal.Code == CorrectStep.ChangesOutcomeCode && refusal.Errors.IsEmpty)
            return new(
                Code,
                $"Sửa như vậy làm đổi kết quả hoặc việc đã làm trong hồ sơ {name}. "
                    + $"Đề nghị vào hồ sơ đó, chọn làm lại bước “{step.Vi}”, rồi quay lại sửa ở đây.",
                $"This would change the outcome or later steps of case {name}. "
                    + $"Redo “{step.En}” in that case first, and then make this correction."
            );
        Text[] causes =
        [
            .. refusal.Errors.SelectMany(error => error.Value).Distinct().DefaultIfEmpty(refusal.Sentence),
        ];
        var blocked = new Refusal(
            Code,
            $"Hồ sơ {name} của cùng cuộc họp không sửa theo được. {string.Join(' ', causes.Select(cause => cause.Vi))}",
            $"Case {name} of the same meeting cannot follow. {string.Join(' ', causes.Select(cause => cause.En))}"
        );
        // the date is the same field in every record of a meeting
        return refusal.Errors.ContainsKey(MeetingFields.MeetingDate)
            ? blocked with
            {
                Errors = blocked.Errors.Add(MeetingFields.MeetingDate, [blocked.Sentence]),
            }
            : blocked;
    }

    /// <summary>Combines the refusals, so that the user sees all blocking cases at once and not one by one.</summary>
    public static Refusal Join(Refusal? first, Refusal second) =>
        first is null
            ? second
            : new(Code, $"{first.Sentence.Vi} {second.Sentence.Vi}", $"{first.Sentence.En} {second.Sentence.En}");
}
