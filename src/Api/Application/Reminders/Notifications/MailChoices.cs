using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <param name="Allowed">the rhythms that the office allows</param>
/// <param name="ReportsBelow">whether the emails report other people's work; null for somebody who leads nothing</param>
public sealed record MailChoiceView(MailChoice Choice, IReadOnlyList<MailRhythm> Allowed, bool? ReportsBelow);

/// <summary>Each person's own choice of emails and short messages.</summary>
[Singleton]
public sealed class MailChoices(
    MailChoiceStore store,
    UserTransactions users,
    DigestStore digests,
    ReferenceDataCache referenceData
)
{
    private static readonly (MailRhythm Rhythm, string Rule)[] OptionalRhythms =
    [
        (MailRhythm.Weekly, "digest.allow-weekly"),
        (MailRhythm.Urgent, "digest.allow-urgent-only"),
    ];

    public async Task<MailChoiceView> GetAsync(Viewer viewer)
    {
        var choice = await store.GetAsync(viewer.Person);
        bool? reportsBelow =
            viewer.May(PostRight.Lead) || viewer.Administrator ? !await digests.IsOffAsync(viewer.Person) : null;
        var current = referenceData.Current;
        return new(
            choice with
            {
                Rhythm = RhythmOf(choice, current, viewer.Today),
            },
            [.. AllowedRhythms(current, viewer.Today)],
            reportsBelow
        );
    }

    public async Task<Refusal?> SetAsync(Viewer viewer, MailRhythm? choice)
    {
        if (choice is not { } rhythm || !AllowedRhythms(referenceData.Current, viewer.Today).Contains(rhythm))
            return Refusal.Invalid(
                "rhythm",
                "Đề nghị chọn một cách nhận thư.",
                "Choose how you want to receive emails."
            );
        return await users.RunAsync<Refusal?>(async changes =>
        {
            var stored = (await changes.ContactsAsync([viewer.Person]))[viewer.Person];
            changes.SetMailChoice(viewer.Person, new(rhythm, stored.Phone));
            await changes.CommitAsync(viewer.Person, viewer.Name);
            return null;
        });
    }

    /// <summary>A choice that the office no longer allows counts as daily.</summary>
    internal static MailRhythm RhythmOf(MailChoice? choice, ReferenceData current, DateOnly today) =>
        choice is not null && AllowedRhythms(current, today).Contains(choice.Rhythm) ? choice.Rhythm : MailRhythm.Daily;

    private static IEnumerable<MailRhythm> AllowedRhythms(ReferenceData current, DateOnly today) =>
        OptionalRhythms
            .Where(option =>
                current.Rules.GetValue(option.Rule, today, current.Province).Content is FlagRule { On: true }
            )
            .Select(option => option.Rhythm)
            .Prepend(MailRhythm.Daily);
}
