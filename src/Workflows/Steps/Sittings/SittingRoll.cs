using Procedures.Definitions;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>Who is in the room at each item: the roll says who was there at first, and its changes who came and left.</summary>
internal sealed class SittingRoll(JsonElement form)
{
    private sealed record Change(PersonId Member, bool Came, int Before, int Row);

    private IEnumerable<PersonId> Attended =>
        Rows(MeetingFields.Roll)
            .Where(row => Value.TextAt(row, MeetingFields.State) == RollStates.Present)
            .Select(MemberIn);

    private IEnumerable<PersonId> PresentAtStart => Attended.Except(Latecomers);

    public IEnumerable<PersonId> Latecomers =>
        Changes.DistinctBy(change => change.Member).Where(change => change.Came).Select(change => change.Member);

    public bool HasChanges => Changes.Any();

    private IEnumerable<Change> Changes =>
        Rows(SittingFields.RollChanges)
            .Select(
                (row, index) =>
                    new Change(
                        MemberIn(row),
                        Value.TextAt(row, SittingFields.Now) == SittingFields.Came,
                        Value.GetValue(row, SittingFields.Before).Whole ?? 0,
                        index
                    )
            )
            .OrderBy(change => change.Before);

    public bool Lists(PersonId person) => Rows(MeetingFields.Roll).Any(row => MemberIn(row) == person);

    /// <param name="isRestricted">it is a restricted item, which was taken before the one with this number</param>
    public HashSet<PersonId> PresentAt(int item, bool isRestricted = false)
    {
        var present = PresentAtStart.ToHashSet();
        // whoever left before the numbered item has stayed for the restricted one
        foreach (
            var change in Changes.Where(change =>
                change.Before < item || change.Before == item && (change.Came || !isRestricted)
            )
        )
            Apply(change, present);
        return present;
    }

    /// <summary>Whoever came late has attended too.</summary>
    public MeetingRoll WithLatecomers(MeetingRoll roll)
    {
        var late = Changes.Where(change => change.Came).Select(change => change.Member).ToHashSet();
        return new([
            .. roll.Rows.Select(row =>
                late.Contains(row.Member.Person) ? new RollRow(row.Member, RollStates.Present) : row
            ),
        ]);
    }

    /// <summary>Returns the roll as it was at the start, and after each arrival or departure.</summary>
    public IEnumerable<MeetingRoll> Stages(MeetingRoll roll) =>
        from item in Changes.Select(change => change.Before).Prepend(0).Distinct()
        let away = Attended.Except(PresentAt(item)).ToHashSet()
        select new MeetingRoll([.. roll.Rows.Select(row => away.Contains(row.Member.Person) ? MarkAbsent(row) : row)]);

    private static RollRow MarkAbsent(RollRow row) =>
        row with
        {
            State = RollStates.KnownOf(row.Member) ?? RollStates.Absent,
        };

    /// <param name="items">
    /// the number of items on a sitting's agenda, which the other topics follow. Null for a meeting without an agenda, whose roll
    /// includes the latecomers
    /// </param>
    public void Check(int? items, Errors errors)
    {
        var present = (items is null ? PresentAtStart : Attended).ToHashSet();
        foreach (var change in Changes)
        {
            var path = $"{SittingFields.RollChanges}[{change.Row}]";
            if (change.Before > items + 1)
                errors.Add(
                    $"{path}.{SittingFields.Before}",
                    new(
                        $"Chương trình chỉ có {items} mục.",
                        $"The agenda has only {Plural.Format(items!.Value, "item")}."
                    )
                );
            if (Apply(change, present))
                continue;
            errors.Add(
                $"{path}.{SittingFields.Now}",
                change.Came
                    ? new(
                        "Đồng chí này đang được ghi có mặt. Người đến muộn thì bỏ dấu ở phần điểm danh.",
                        "This member is already marked as present. If they arrived late, untick them in the "
                            + "attendance list."
                    )
                    : new(
                        "Đồng chí này không có mặt lúc đó nên không ghi về sớm được.",
                        "This member was not present at that point, so they cannot be marked as leaving."
                    )
            );
        }
    }

    /// <returns>false when it changes nothing</returns>
    private static bool Apply(Change change, HashSet<PersonId> present) =>
        change.Came ? present.Add(change.Member) : present.Remove(change.Member);

    private IEnumerable<JsonElement> Rows(string field) =>
        Value.GetValue(form, field).Items.OfType<ObjectValue>().Select(row => row.Json);

    private static PersonId MemberIn(JsonElement row) => GradedFields.PersonIn(row, MeetingFields.Member) ?? default;
}
