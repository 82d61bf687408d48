using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.Questions;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>Names the people who can correct what the viewer cannot, and words the request to them.</summary>
[Singleton]
public sealed class FixContacts(CaseStore cases, QuestionQueries questions, CaseDryRun dryRuns, ViewContexts views)
{
    private const int MaxNamed = 3;

    /// <summary>Values are truncated because a question's length is limited. The history has the whole value.</summary>
    private const int MaxValueLength = 400;

    /// <summary>For a case that was opened by mistake. Null if the viewer may not see it.</summary>
    public async Task<FixHelp?> ForDiscardingAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        var context = views.Context(viewer, language);
        var why = UndoCommands.RightsOf(context.Viewer.Person, found, context).IsDiscardable
            ? context.Say(
                "Hồ sơ này do cán bộ tổ chức phụ trách hủy.",
                "Only the responsible officer can discard this case."
            )
            : context.Say(
                "Hồ sơ này không hủy được. Nếu hồ sơ còn mở, đề nghị rút hồ sơ hoặc kết thúc theo quy trình.",
                "This case cannot be discarded. If it is still open, withdraw it or close it by following "
                    + "the procedure."
            );
        var request = context.Say(
            "Hồ sơ này lập nhầm. Đề nghị đồng chí mở hồ sơ, bấm “Sửa” và hủy hồ sơ.",
            "This case was opened by mistake. Please open it, click “Correct” and discard it."
        );
        return await AddContactsAsync(found, context, new(why, [], [], request), MayFix, isSecret: false);

        bool MayFix(PersonId person) => UndoCommands.RightsOf(person, found, context).MayDiscard;
    }

    /// <summary>For wrong words on a numbered paper. Null if the viewer sees no such paper.</summary>
    public async Task<FixHelp?> ForPaperAsync(Viewer viewer, CaseId id, string paperId, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        var context = views.Context(viewer, language);
        var paper = CasePapers
            .List(found.Entries, found.Definition, context)
            .Find(candidate => candidate.Id == paperId);
        if (paper?.Number is null)
            return null;
        var help = await ForPaperAsync(new AffectedPaper(paper, []), paper.Step, found, context);
        return help with { IsOwn = MayCorrect(viewer.Person, paper, found, context) };
    }

    /// <param name="step">where the wrong value was entered</param>
    internal Task<FixHelp> ForPaperAsync(AffectedPaper affected, string step, FoundCase found, ViewContext context)
    {
        var name = NameOf(affected.Paper, context);
        var why = context.Say($"{name} do nơi ban hành đính chính.", $"{name} must be corrected by its issuer.");
        var request = context.Say(
            $"Đề nghị đồng chí ban hành đính chính cho {name}.\nĐã ghi: {Truncate(affected.Wrong)}\nSửa thành: {Truncate(affected.Right)}",
            $"Please issue a correction to {name}.\nIt says: {Truncate(affected.Wrong)}\nIt should say: "
                + $"{Truncate(affected.Right)}"
        );
        var isSecret = IsSecret(step, found) || IsSecret(affected.Paper.Step, found);
        return AddContactsAsync(found, context, new(why, [], [], request), MayFix, isSecret);

        bool MayFix(PersonId person) => MayCorrect(person, affected.Paper, found, context);
    }

    /// <param name="mayFix">whether a person can do what is needed</param>
    internal Task<FixHelp> ForStepAsync(
        StepCorrection correction,
        IEnumerable<FormChange> changes,
        string why,
        Func<PersonId, bool> mayFix,
        FoundCase found,
        ViewContext context
    )
    {
        var name = CaseLabels.Step(correction.Step, found.Definition, context).Name;
        string[] lines =
        [
            context.Say(
                $"Bước “{name}” có chỗ sai. Đề nghị đồng chí mở hồ sơ và bấm “Sửa” ở bước này.",
                $"There is a mistake in “{name}”. Please open the case and click “Correct” on that step."
            ),
            .. changes.Select(change => $"{change.Label}: {Truncate(change.Was)} → {Truncate(change.Now)}"),
        ];
        return AddContactsAsync(
            found,
            context,
            new(why, [], [], string.Join('\n', lines)),
            mayFix,
            IsSecret(correction.Step, found)
        );
    }

    internal static string NameOf(CasePaper paper, ViewContext context) =>
        context.Say($"{paper.Definition.Name.Vi} số {paper.Number}", $"{paper.Definition.Name.En} no. {paper.Number}");

    internal static bool MayCorrect(PersonId person, CasePaper paper, FoundCase found, ViewContext context) =>
        found.State.Papers.FindLast(paper.Is) is { } numbered
        && CorrectionAccess.RightsOf(person, found, context).MayCorrect(numbered);

    private static bool IsSecret(string step, FoundCase found) =>
        found.Definition.SecretStepsIn(found.State).Contains(step);

    private static string Truncate(string words) =>
        words.Length > MaxValueLength ? words[..MaxValueLength] + "…" : words;

    /// <summary>Adds the people who can make the correction.</summary>
    /// <param name="isSecret">the request is about a restricted step, which not every reader of the case may know</param>
    private async Task<FixHelp> AddContactsAsync(
        FoundCase found,
        ViewContext context,
        FixHelp help,
        Func<PersonId, bool> mayFix,
        bool isSecret
    )
    {
        var conversation = isSecret
            ? null
            : await questions.FindAsync(context.Viewer, found.State.Id, context.Language);
        var authors = found.Entries.Select(entry => entry.Person?.Value).ToHashSet();
        var colleagues = (conversation?.Colleagues ?? [])
            .Where(colleague => mayFix(new(colleague.Person)))
            .OrderBy(colleague => colleague.AwayUntil is not null)
            .ThenByDescending(colleague => authors.Contains(colleague.Person))
            .Take(MaxNamed)
            .ToArray();
        if (colleagues.Length > 0)
            return help with { Colleagues = colleagues };

        var officials = OfficialsWho(mayFix, found, context).ToList();
        var isRestricted = found.State.Class.IsNeedToKnow();
        // Nobody can get access to a closed case, but anybody who is not involved in it may still be notified of the
        // mistake.
        if (isRestricted && found.State.IsClosed)
            officials.RemoveAll(post => IsInvolved(post.Person, found.State));
        else if (isRestricted)
            officials = await WhoMayRequestAccessAsync(officials, found.State);
        return help with
        {
            Others = [.. officials.Take(MaxNamed).Select(post => NameOf(post, context))],
            IsRestricted = isRestricted,
            IsClosed = found.State.IsClosed,
        };
    }

    private static bool IsInvolved(PersonId person, CaseState @case) =>
        @case.Circle?.Values.Any(row => row.As == AccessGrant.Involved && row.Person == person) == true;

    /// <summary>Keeps the officials who may request access. The others could not open the case.</summary>
    private async Task<List<Position>> WhoMayRequestAccessAsync(List<Position> officials, CaseState @case)
    {
        var admitted = new List<Position>();
        foreach (var post in officials)
        {
            var withoutReason = new AskToKnow(null) { By = new(post.Person, post.Name, post.Role, post.Organisation) };
            if ((await dryRuns.RefusalOfAsync(@case, withoutReason))?.Code == Refusal.ReasonMissing.Code)
                admitted.Add(post);
        }
        return admitted;
    }

    private static string NameOf(Position post, ViewContext context) =>
        $"{post.Name} ({context.Role(post.Role, post.Organisation)}, {context.OrganisationName(post.Organisation)})";

    /// <summary>Uses only posts, nearest first, so it does not reveal who has access to a restricted case.</summary>
    private static IEnumerable<Position> OfficialsWho(Func<PersonId, bool> mayFix, FoundCase found, ViewContext context)
    {
        var directory = context.Organisations;
        var caseOrganisation = found.State.Organisation;
        return directory
            .AncestorsAt(caseOrganisation, context.Today)
            .Prepend(caseOrganisation)
            .SelectMany(place => directory.AllPostsAt(place).OrderBy(post => post.Id))
            .Where(post => post.Covers(context.Today) && post.Person != context.Viewer.Person && mayFix(post.Person))
            .DistinctBy(post => post.Person);
    }
}
