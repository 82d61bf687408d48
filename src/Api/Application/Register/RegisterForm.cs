using System.Text.RegularExpressions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Register;

/// <summary>
/// Reads the input that edits the register, from a page or from the API. A field that is not given is unchanged. An empty field is cleared.
/// </summary>
/// <param name="given">the value of a field: null when it is not given</param>
public sealed partial class RegisterForm(Func<string, string?> given)
{
    private readonly SortedDictionary<string, ImmutableArray<Text>> errors = new(StringComparer.Ordinal);

    /// <summary>The errors in the input. Read this after building the act.</summary>
    public Refusal? Refusal =>
        errors.Count == 0
            ? null
            : Procedures.Running.Refusal.Invalid(errors.ToImmutableSortedDictionary(StringComparer.Ordinal));

    /// <param name="act">
    /// add, correct, propose (what somebody else is to correct), change, move, recognise, end, report-death,
    /// redate-end, undo-end, redate-move, undo-move, join, remove or undo-removal
    /// </param>
    /// <param name="seen">the current record; an empty record for a new person</param>
    public MemberAct? Member(string act, MemberRecord seen, DateOnly today) =>
        act switch
        {
            "add" => new AddMember(Record(seen), Day("from") ?? today, Yes("another") ?? false),
            "correct" or "propose" => new EditMember(seen, Record(seen), null, Reason: Word("reason")),
            "change" => new EditMember(seen, Record(seen), Needed("from"), Paper),
            "move" => new MoveMember(seen.Id, Organisation("to") ?? default, Needed("from"), Paper),
            "recognise" => new RecogniseMember(seen.Id, Day("from") ?? seen.ProbationEnd ?? today, Paper),
            "end" => new EndMember(seen.Id, Word("state") ?? "", Needed("from"), Paper),
            "report-death" => new EndMember(seen.Id, MemberStates.Deceased, Needed("from")),
            "redate-end" => new AmendMember(seen.Id, MemberEvent.End, Needed("from"), Word("reason")),
            "undo-end" => new AmendMember(seen.Id, MemberEvent.End, null, Word("reason")),
            "redate-move" => new AmendMember(seen.Id, MemberEvent.Move, Needed("from"), Word("reason")),
            "undo-move" => new AmendMember(seen.Id, MemberEvent.Move, null, Word("reason")),
            "undo-removal" => new AmendMember(seen.Id, MemberEvent.Removal, null, Word("reason")),
            "join" => new RemoveMember(seen.Id, new PersonId(Number("sameAs") ?? 0), Word("reason")),
            "remove" => new RemoveMember(seen.Id, null, Word("reason")),
            _ => null,
        };

    /// <param name="act">add, correct, change, move, end or restore</param>
    public OrganisationAct? Organisation(string act, OrganisationId id, OrganisationProfile seen, DateOnly today) =>
        act switch
        {
            "add" => new FoundOrganisation(
                Profile(seen),
                Organisation("parent") ?? default,
                Day("from") ?? today,
                Paper
            ),
            "correct" => new EditOrganisation(id, seen, Profile(seen), null, Reason: Word("reason")),
            "change" => new EditOrganisation(id, seen, Profile(seen), Needed("from"), Paper),
            "move" => new MoveOrganisation(id, Organisation("parent") ?? default, Needed("from"), Paper),
            "restore" => new RestoreOrganisation(id, Word("reason")),
            "end" => new EndOrganisation(
                id,
                Needed("lastDay"),
                Organisation("into"),
                [
                    .. (Word("keep") ?? "")
                        .Split(',', StringSplitOptions.RemoveEmptyEntries)
                        .Select(post => int.TryParse(post, out var number) ? number : 0),
                ],
                Paper
            ),
            _ => null,
        };

    private PaperMark? Paper =>
        (Word("paperNumber"), Day("paperDate")) switch
        {
            (null, null) => null,
            var (number, date) => new(number ?? "", date),
        };

    private MemberRecord Record(MemberRecord seen)
    {
        var born = Known("birthDate", seen.Born);
        var joined = Known("joinDate", seen.Joined);
        return seen with
        {
            Name = given("name") ?? seen.Name,
            Sex = given("sex") ?? seen.Sex,
            Ethnicity = given("ethnicity") ?? seen.Ethnicity,
            State = Word("state") ?? seen.State,
            Cell = Organisation("cell") ?? seen.Cell,
            BirthDate = born?.First,
            BirthKnown = born?.Part ?? KnownPart.Day,
            JoinDate = joined?.First,
            JoinKnown = joined?.Part ?? KnownPart.Day,
            DecisionDate = Day("decisionDate", seen.DecisionDate),
            ProbationEnd = Day("probationEnd", seen.ProbationEnd),
            OfficialDate = Day("officialDate", seen.OfficialDate),
            VotingFrom = Day("votingFrom", seen.VotingFrom),
            MemberNumber = Word("memberNumber", seen.MemberNumber),
            AdmissionDecisionNo = Word("admissionDecisionNo", seen.AdmissionDecisionNo),
            RecognitionDecisionNo = Word("recognitionDecisionNo", seen.RecognitionDecisionNo),
            Exempt = Yes("exempt") ?? seen.Exempt,
            Suspended = Yes("suspended") ?? seen.Suspended,
            TemporaryElsewhere = Yes("temporaryElsewhere") ?? seen.TemporaryElsewhere,
            TemporaryHere = Yes("temporaryHere") ?? seen.TemporaryHere,
            TransferPending = Yes("transferPending") ?? seen.TransferPending,
            Overseas = Yes("overseas") ?? seen.Overseas,
        };
    }

    private OrganisationProfile Profile(OrganisationProfile seen) =>
        seen with
        {
            Name = given("name") ?? seen.Name,
            NameEn = given("nameEn") ?? seen.NameEn,
            Code = given("code") ?? seen.Code,
            Type = Word("type") ?? seen.Type,
            Kind = Word("kind", seen.Kind),
            Area = Word("area", seen.Area),
            Flags = Flags(seen.Flags),
            Place = Word("place", seen.Place),
            Symbol = Word("symbol", seen.Symbol),
            Term =
                given("termName") is null && given("termFrom") is null ? seen.Term
                : Day("termFrom", seen.Term?.From) is { } from
                    ? new(from, Word("termName", seen.Term?.Name) ?? from.Year.ToString(CultureInfo.InvariantCulture))
                : null,
        };

    /// <summary>Reads the flags either from one list or from a checkbox for each.</summary>
    private string Flags(string seen) =>
        given("flags") is { } all
            ? OrganisationProfile.Joined(OrganisationProfile.Split(all))
            : OrganisationProfile.Joined(
                OrganisationFlags
                    .All.Union(OrganisationProfile.Split(seen))
                    .Where(flag => Yes(FlagField + flag) ?? OrganisationProfile.Split(seen).Contains(flag))
            );

    /// <summary>The prefix of the name of a flag's checkbox.</summary>
    public const string FlagField = "flag-";

    private string? Word(string field, string? otherwise = null) =>
        given(field) is { } word
            ? word.Trim() is { Length: > 0 } some
                ? some
                : null
            : otherwise;

    private bool? Yes(string field) => given(field) is { } word ? word.Trim() is "true" or "yes" or "on" : null;

    private OrganisationId? Organisation(string field) => Number(field) is { } id ? new OrganisationId(id) : null;

    private int? Number(string field) =>
        int.TryParse(Word(field), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private DateOnly? Day(string field, DateOnly? otherwise = null)
    {
        if (Word(field) is not { } word)
            return given(field) is null ? otherwise : null;
        if (TypedDay.Read(word) is { } day)
            return day;
        errors[field] = [new("Đề nghị nhập ngày, ví dụ 05/02/2026.", "Give the day, e.g. 05/02/2026.")];
        return otherwise;
    }

    private DateOnly Needed(string field)
    {
        if (Day(field) is { } day)
            return day;
        errors[field] = [new("Đề nghị nhập ngày, ví dụ 05/02/2026.", "Give the day, e.g. 05/02/2026.")];
        return default;
    }

    private KnownDay? Known(string field, KnownDay? otherwise)
    {
        if (Word(field) is not { } word)
            return given(field) is null ? otherwise : null;
        if (TypedDay.Read(word) is { } day)
            return new(day);
        if (PartOfDay().Match(word) is { Success: true } part)
        {
            var year = int.Parse(part.Groups[2].Value, CultureInfo.InvariantCulture);
            if (
                year > 0
                && (
                    part.Groups[1].Length == 0
                    || int.Parse(part.Groups[1].Value, CultureInfo.InvariantCulture) is >= 1 and <= 12
                )
            )
                return part.Groups[1].Length == 0
                    ? new(new(year, 1, 1), KnownPart.Year)
                    : new(new(year, int.Parse(part.Groups[1].Value, CultureInfo.InvariantCulture), 1), KnownPart.Month);
        }
        errors[field] =
        [
            new(
                $"{word} không phải là ngày. Đề nghị nhập như 25/09/1961; chỉ biết tháng hoặc năm thì nhập 9/1961 hoặc 1961.",
                $"{word} is no day. Type it as 25/09/1961, or 9/1961 or 1961 when no more is known."
            ),
        ];
        return otherwise;
    }

    [GeneratedRegex(@"^(?:([0-9]{1,2})[/.\-])?([0-9]{4})$")]
    private static partial Regex PartOfDay();
}
