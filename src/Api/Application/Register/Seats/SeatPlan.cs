using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Register.People;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Register.Seats;

/// <summary>Checks a change of seats, and works out which seats are removed and added. It reads and writes nothing.</summary>
/// <param name="eligible">the people who can get a seat, or a longer one</param>
internal sealed class SeatPlan(
    OrganisationDirectory directory,
    Dictionary<PersonId, PersonSummary> eligible,
    DateOnly today
)
{
    private static readonly Refusal ChangedMeanwhile = new(
        "changed-meanwhile",
        "Danh sách ủy viên vừa có thay đổi. Đề nghị mở lại danh sách.",
        "The list of members has changed. Open it again."
    );

    private readonly Dictionary<(OrganisationId, string, PersonId), Holding> holdings = [];

    public IEnumerable<BodyMember> Added => holdings.Values.SelectMany(holding => holding.After.Except(holding.Before));

    public IEnumerable<BodyMember> Removed =>
        holdings.Values.SelectMany(holding => holding.Before.Except(holding.After));

    /// <summary>The added seats that have a day on which the person had no such seat before.</summary>
    private IEnumerable<BodyMember> GainedSeats => Added.Where(seat => !WasHeld(seat));

    /// <summary>Returns null if the whole change is possible.</summary>
    public Refusal? Apply(SeatChange change)
    {
        foreach (var entry in change.Replaced)
            if (HoldingOf(entry).After.RemoveAll(seat => seat.From == entry.From) == 0)
                return ChangedMeanwhile;
        foreach (var entry in change.Given)
            if (AddSeat(entry) is { } refusal)
                return refusal;

        // the standing committee is a part of the full committee
        foreach (var seat in GainedSeats.Where(seat => seat.Body == Bodies.StandingCommittee).ToArray())
            JoinFullCommittee(seat);
        foreach (var seat in Removed.Where(seat => seat.Body == Bodies.FullCommittee).ToArray())
            ShortenStandingSeats(seat);
        return null;
    }

    private Refusal? AddSeat(SeatEntry entry)
    {
        if (Validate(entry) is { } fault)
            return fault;
        var name = eligible.GetValueOrDefault(entry.Person)?.Name ?? directory.NameOf(entry.Person) ?? "";
        var seat = new BodyMember(entry.Organisation, entry.Body, entry.Person, name, entry.From, entry.To);
        if (!eligible.ContainsKey(entry.Person) && !WasHeld(seat))
            return Refusal.Invalid(
                "person",
                "Ủy viên phải là đảng viên chính thức thuộc phạm vi của đồng chí.",
                "Only full members of your own organisations can hold a seat."
            );

        var held = HoldingOf(entry).After;
        if (held.Find(seat.Overlaps) is not { } existing)
        {
            held.Add(seat);
            return null;
        }
        if (existing.Includes(seat))
            return null;
        var since = existing.From.Print();
        return Refusal.Invalid(
            "from",
            $"Đồng chí {name} đã là ủy viên từ {since}. Đề nghị sửa ngày ở dòng đó.",
            $"{name} has held this seat since {since}. Correct the dates on that entry instead."
        );
    }

    private Refusal? Validate(SeatEntry entry)
    {
        var organisation = directory.Get(entry.Organisation);
        var isCorrection = HoldingOf(entry).Before.Length > 0;
        if (
            !isCorrection && SeatRules.BodiesOf(entry.Organisation, directory, today).All(body => body.Id != entry.Body)
        )
            return Refusal.Invalid(
                "body",
                $"{organisation.Name} không có tập thể này.",
                $"{organisation.NameEn} has no such body."
            );
        if (entry.From == default)
            return Refusal.Invalid("from", "Đề nghị nhập ngày, ví dụ 05/02/2026.", "Enter a date, such as 05/02/2026.");
        if (!organisation.Exists(entry.From))
            return Refusal.Invalid(
                "from",
                $"{organisation.Name} không hoạt động vào ngày này (thành lập ngày {organisation.Founded.Print()}).",
                $"{organisation.NameEn} is not active on that date (it was established on "
                    + $"{organisation.Founded.Print()})."
            );
        return entry.To < entry.From
            ? Refusal.Invalid(
                "to",
                "Ngày cuối không được trước ngày bắt đầu.",
                "The end date cannot be before the start date."
            )
            : null;
    }

    /// <summary>Adds a seat in the full committee for the same days, or lengthens the one that the person has.</summary>
    private void JoinFullCommittee(BodyMember standingSeat)
    {
        var wanted = standingSeat with { Body = Bodies.FullCommittee };
        var held = HoldingOf(SeatEntry.FromSeat(wanted)).After;
        BodyMember[] seatsToMerge = [wanted, .. held.Where(wanted.Overlaps)];
        held.RemoveAll(wanted.Overlaps);
        held.Add(
            wanted with
            {
                From = seatsToMerge.Min(seat => seat.From),
                To = seatsToMerge.MaxBy(SeatRules.LastDay)!.To,
            }
        );
    }

    private void ShortenStandingSeats(BodyMember formerSeat)
    {
        var entry = SeatEntry.FromSeat(formerSeat);
        var standingSeats = HoldingOf(entry with { Body = Bodies.StandingCommittee }).After;
        foreach (var standingSeat in standingSeats.FindAll(formerSeat.Overlaps))
        {
            standingSeats.Remove(standingSeat);
            foreach (var fullCommitteeSeat in HoldingOf(entry).After.Where(standingSeat.Overlaps))
            {
                BodyMember[] both = [standingSeat, fullCommitteeSeat];
                standingSeats.Add(
                    standingSeat with
                    {
                        From = both.Max(seat => seat.From),
                        To = both.MinBy(SeatRules.LastDay)!.To,
                    }
                );
            }
        }
    }

    private bool WasHeld(BodyMember seat) =>
        HoldingOf(SeatEntry.FromSeat(seat)).Before.Any(held => held.Includes(seat));

    private Holding HoldingOf(SeatEntry entry)
    {
        var key = (entry.Organisation, entry.Body, entry.Person);
        if (holdings.TryGetValue(key, out var known))
            return known;
        var stored = directory
            .SeatsAt(entry.Organisation)
            .Where(seat => seat.Body == entry.Body && seat.Person == entry.Person && !seat.IsRemoved())
            .ToArray();
        return holdings[key] = new(stored, [.. stored]);
    }

    /// <summary>The seats of one person in one body.</summary>
    private sealed record Holding(BodyMember[] Before, List<BodyMember> After);
}
