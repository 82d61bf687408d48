using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>
/// Describes the other cases and the unnumbered papers of the same meeting that a correction also changes.
/// </summary>
internal static class MeetingWords
{
    public static IEnumerable<string> Describe(MeetingFollowUp followUp, ViewContext context)
    {
        var corrected = followUp
            .Followers.Where(follower => follower.Command is CorrectStep)
            .Select(follower => follower.Record);
        if (NamesOf(corrected, context) is { Length: > 0 } following)
            yield return context.Say(
                $"Sửa luôn cho {following.Length} hồ sơ khác của cùng cuộc họp: {string.Join(", ", following)}.",
                $"Other cases from the same meeting that will also be corrected ({following.Length}): {string.Join(", ", following)}."
            );
        foreach (var (meeting, _, written) in followUp.Followers)
        foreach (var change in FormChanges.CompareItems(written, context))
            yield return context.Say(
                $"Biên bản cuộc họp {meeting.State.Number}, {change.Label.LowerFirst()}: {change.Was} → {change.Now}.",
                $"Minutes of meeting {meeting.State.Number}, {change.Label.LowerFirst()}: {change.Was} → {change.Now}."
            );
        foreach (var (record, _, written) in followUp.Followers)
            if (OrderWarning(record.State, record.Definition, written, context) is { } warning)
                yield return warning;
        foreach (var line in DescribePapers(followUp.Followers, context))
            yield return line;
        if (NamesOf(followUp.Later, context) is { Length: > 0 } later)
            yield return context.Say(
                $"Khi gửi lại, các hồ sơ đã biểu quyết ở cuộc họp sẽ sửa theo: {string.Join(", ", later)}.",
                $"When the step is resubmitted, the cases voted on at the meeting will follow: {string.Join(", ", later)}."
            );
        if (NamesOf(followUp.Unchanged, context) is { Length: > 0 } unchanged)
            yield return context.Say(
                $"Các hồ sơ sau ghi riêng nội dung này và giữ nguyên: {string.Join(", ", unchanged)}.",
                $"These cases have their own value, and keep it: {string.Join(", ", unchanged)}."
            );
    }

    /// <summary>
    /// Names the earlier steps of a case that would be dated after a step that moves to an earlier day; null if there
    /// are none.
    /// </summary>
    public static string? OrderWarning(
        CaseState @case,
        Definition definition,
        StepCorrected correction,
        ViewContext context
    )
    {
        if (correction.On is not { } day || @case.Visits.GetValueOrDefault(correction.Step) is not { } moved)
            return null;
        var secret = definition.SecretStepsIn(@case);
        var overtaken =
            from visit in @case.Visits
            where visit.Value.Number < moved.Number && !visit.Value.Lapsed && !secret.Contains(visit.Key)
            where day < visit.Value.EventDate && visit.Value.EventDate <= moved.EventDate
            where definition.Nodes.GetValueOrDefault(visit.Key) is HumanStep
            orderby visit.Value.Number
            select $"“{CaseLabels.Step(visit.Key, definition, context).Name}” ({visit.Value.EventDate.Print()})";
        return string.Join(", ", overtaken) is { Length: > 0 } steps
            ? context.Say(
                $"Lưu ý: hồ sơ {@case.Number} có bước làm trước nhưng mang ngày sau {day.Print()}: {steps}. "
                    + "Đề nghị kiểm tra lại ngày.",
                $"Note: in case {@case.Number}, these earlier steps would be dated after {day.Print()}: {steps}. "
                    + "Check the dates."
            )
            : null;
    }

    private static IEnumerable<string> DescribePapers(List<Follower> followers, ViewContext context)
    {
        var papers =
            from follower in followers
            let record = follower.Record
            from paper in record.Definition.Papers
            where paper.IsOf(record.Step, record.Visit.Outcome) && paper.Code != record.Node.Issues?.Code
            group record.State.Number by (Name: context.Say(paper.Name), paper.List);
        foreach (var paper in papers)
        {
            var numbers = string.Join(", ", paper.Distinct());
            yield return paper.Key.List
                ? context.Say(
                    $"{paper.Key.Name} sẽ ghi rõ chỗ đã sửa. Đề nghị in lại.",
                    $"{paper.Key.Name}: it will show what was corrected. Print it again."
                )
                : context.Say(
                    $"{paper.Key.Name} ({numbers}) có thêm trang đính chính. Đề nghị in và ký.",
                    $"{paper.Key.Name} ({numbers}): a correction sheet is added. Print and sign it."
                );
        }
    }

    private static string[] NamesOf(IEnumerable<MeetingStep> records, ViewContext context) =>
        [.. records.Select(record => $"{context.CaseName(record.State)} ({record.State.Number})").Distinct()];
}
