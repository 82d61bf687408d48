using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Opens a case: finds its subject and its occasion, checks who may open it, and places the first token.</summary>
internal sealed class CaseOpening(Run run) : RunPart(run)
{
    private static readonly Refusal PersonNotEligible = new(
        "not-eligible",
        "Quy trình này không áp dụng cho người này theo danh sách đảng viên.",
        "According to the register, this procedure does not apply to this person."
    );

    internal Decision Open(OpenCase open)
    {
        // a suggestion from the morning job may name a cell that has merged since
        var successor = Facts.Organisations.SuccessorAt(open.Organisation, Today);
        if (successor is { } cell && open.Subject.Kind != Subject.OrganisationKind)
            open = open with { Organisation = cell };
        var subject = SubjectFromRegister(open.Subject, open.Organisation);
        RefuseUnless(
            Facts.Organisations.Find(open.Organisation) is { } place
                && (
                    Definition.SubjectKind == Subject.OrganisationKind
                    || OrganisationTypes.IsCell(Facts.Organisations.TypeAt(place.Id, Today))
                ),
            Refusal.ForField(
                "organisation",
                "not-a-cell",
                new("Đề nghị chọn chi bộ mở hồ sơ.", "Choose the cell that is opening the case.")
            )
        );
        if (
            subject is { Kind: Subject.Applicant, Facts.BirthDate: { } born }
            && Run.BirthDates.BirthDateError(born) is { } error
        )
            throw new RefusedException(Refusal.ForField("subject.birthDate", "invalid", error));
        Emit(
            new CaseOpened(
                open.Id,
                Definition.Id,
                Definition.VersionId,
                NumberOf(open),
                open.Organisation,
                subject,
                Definition.Class,
                Now,
                [.. Definition.Dossier.Select(line => line.Code)]
            )
            {
                Occasion = OccasionOf(open, subject),
                Parent = open.Parent,
                HasCircle = Definition.HasCircle,
            }
        );
        Run.WorkItems.StartFirstFormWith(WithOpenersCommittee(open.Data));
        RequireMayOpen(open);
        if (open.IsPreview)
            return new Accepted(State, [], Nothing);
        foreach (var span in Definition.Spans.Where(span => span.StartsAt is null))
            Run.Spans.Start(span, Values());
        Run.Place(Definition.First, scope: 0, from: null);
        Run.Settle();
        Run.Names.NameAfterFirstForm();
        Run.Requests.Begin(open);
        Run.Periods.ScheduleClosing();
        if (!State.IsClosed)
            Run.HeldSanctions.WatchSanctions();
        if (!State.IsClosed)
            Run.Moves.FollowMerger($"{Facts.Organisations.NameOf(State.Organisation)} đã sáp nhập.");
        return Accept(Nothing);
    }

    /// <summary>Checks the actor's permission, the organisation's competence and the subject's eligibility.</summary>
    private void RequireMayOpen(OpenCase open)
    {
        // a suggestion was made to a post that could start the case that morning, and it stays valid for the day
        var isSuggested =
            open.Occasion is not null && By.Person is { } opener && !Run.Involvement.Excluded.Contains(opener);
        RefuseUnless(
            isSuggested || MayStart(),
            new Refusal(
                "may-not-start",
                "Đồng chí không được mở hồ sơ theo quy trình này tại tổ chức này.",
                "You do not have permission to open this type of case in this organisation."
            )
        );
        if (
            Facts.Competence.FindRefusal(
                Definition.Matter,
                open.Organisation,
                Today,
                Facts.Organisations,
                Run.Competence.TargetTestOn(Today)
            ) is
            { } elsewhere
        )
            throw new RefusedException(Refusal.ForField("subject", "kept-elsewhere", elsewhere));
        RefuseUnless(Definition.Start.Daily is not { } daily || daily.Members.Holds(Values()), PersonNotEligible);
        // a campaign has already checked eligibility, as of its own counting day
        if (open.Parent is null)
            Run.Bars.RequireSubjectEligible();
    }

    /// <summary>Returns a new case number, or the number of the asking case followed by a serial number.</summary>
    private string NumberOf(OpenCase open) =>
        open.Parent is { Given: { } given } parent && given.TryGetValue(AnswerWorkflow.Number, out var parentNumber)
            ? $"{parentNumber.GetString()}-{Campaigns.ScopeKey.From(parent.Row).Id}"
            : $"{Definition.Prefix} {Today.Year}/{Facts.NextCaseNumber(Definition.Prefix, Today.Year):0000}";

    private bool MayStart()
    {
        if (By.Person is null)
            return true;
        if (Definition.RequestRole is not null)
            return Run.Requests.MayOpen;
        return Definition.Start.Who.IsEmpty || Run.Rights.IsActorAmong(Definition.Start.Who);
    }

    private Occasion? OccasionOf(OpenCase open, Subject subject)
    {
        var check = new OpeningCheck(Definition, Facts, subject, open.Organisation, Now);
        // a procedure that has no openings, or only suggested ones, may be opened for anybody
        if (
            Definition.Start.Openings.IsEmpty
            || open.Occasion is null && Definition.Start.Openings.All(opening => opening.Suggest is not null)
        )
        {
            if (open.Occasion is not null || Definition.Start.Every is not { } every)
                return open.Occasion;
            var named = check.FindOccasion(every, open.Period);
            RefuseUnless(
                named is not null,
                Refusal.Invalid("period", $"Không có kỳ “{open.Period}”.", $"There is no period “{open.Period}”.")
            );
            return named;
        }
        // the campaign's launch has already decided the subjects and the year
        if (open.Parent is not null)
            return open.Occasion;
        var occasion = open.Occasion ?? check.ManualOccasion(open.Period);
        if (open.Occasion is { } suggested && !check.IsInScope(suggested.Period))
            occasion = null;
        // the register may not have the record yet
        if (open.Occasion is null && Definition.Start.Openings.All(opening => opening.Records is not null))
            return occasion;
        RefuseUnless(
            occasion is not null,
            subject.Kind == Subject.OrganisationKind
                ? new Refusal(
                    "not-eligible",
                    $"Quy trình này không áp dụng cho {subject.Name} trong kỳ này.",
                    $"This procedure does not apply to {subject.Name} in this period."
                )
                : PersonNotEligible
        );
        return occasion;
    }

    /// <summary>Returns the initial value of a field of the first form, until that form is sent.</summary>
    internal Value GivenAtOpening(string path) =>
        path.Split('.') is [var step, var field]
        && Definition.Nodes.ContainsKey(step)
        && (Run.WorkItems.FirstForm ?? State.WorkItems.Values.FirstOrDefault(item => item.Step == step)?.Prefill)
            is { } form
            ? Value.GetValue(form, field)
            : Value.Empty;

    /// <summary>If the field that names the place of the matter is empty, fills it with the committee for which the opener works.</summary>
    private JsonElement WithOpenersCommittee(JsonElement given)
    {
        if (
            Definition.MatterAt?.Split('.') is not [_, var field]
            || !Value.GetValue(given, field).IsEmpty
            || By.Organisation is not { } office
        )
            return given;
        var tree = Facts.Organisations;
        if (!tree.IsWithin(State.Organisation, office, Today) || OrganisationTypes.IsCell(tree.TypeAt(office, Today)))
            return given;
        return FormFields.Overlay(
            given,
            JsonSerializer.SerializeToElement(new Dictionary<string, int> { [field] = office.Value })
        );
    }

    /// <summary>Returns the subject with its name and dates from the register.</summary>
    private Subject SubjectFromRegister(Subject subject, OrganisationId at)
    {
        if (subject is { Kind: Subject.Member, Person: { } person })
        {
            var record = Facts.Member(person, Today);
            RefuseUnless(
                record is not null,
                Refusal.ForField(
                    "subject.id",
                    "unknown-member",
                    new("Không tìm thấy đảng viên này trong danh sách.", "This member is not in the register.")
                )
            );
            return subject with { Name = record!.Name, Facts = SubjectFacts.From(record) };
        }
        if (subject.Kind != Subject.OrganisationKind)
            return subject;
        var organisation = subject.Organisation ?? at;
        RefuseUnless(
            Facts.Organisations.Find(organisation) is not null,
            Refusal.ForField(
                "subject.id",
                "unknown-organisation",
                new("Không tìm thấy tổ chức này trong danh sách.", "This organisation is not in the register.")
            )
        );
        return subject with { Organisation = organisation, Name = Facts.Organisations.NameOf(organisation) };
    }
}
