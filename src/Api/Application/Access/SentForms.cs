using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Application.Access;

/// <summary>Processes only the first of several identical submissions of a form. The others get its result.</summary>
[Singleton]
public sealed class SentForms(SentFormStore store, TextDigests digests)
{
    /// <summary>A repeated submission waits at most this many times <see cref="Pause"/>: 30 seconds.</summary>
    private const int MaxPauses = 150;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    /// <param name="content">all that makes two submissions identical</param>
    /// <param name="page">differs with each rendering of the form</param>
    public FormSubmission SubmissionOf(IEnumerable<string> content, string page, Instant openedAt) =>
        new(Convert.FromHexString(digests.Compute(content)), digests.Compute(page), openedAt);

    /// <summary>
    /// Returns null for the first submission: the caller processes it, and then ends or forgets it. A repeat waits for the first.
    /// </summary>
    public async Task<FirstSubmission?> BeginAsync(FormSubmission form, CancellationToken cancel)
    {
        for (var pauses = 0; !await store.TryBeginAsync(form); pauses++)
        {
            var first = await store.FindAsync(form);
            if (first is not null && (first.HasEnded || pauses >= MaxPauses))
                return first;
            await Task.Delay(Pause, cancel);
        }
        return null;
    }

    /// <param name="address">the URL to which the form redirected; null if its response cannot be repeated</param>
    public Task EndAsync(FormSubmission form, string? address) => store.EndAsync(form, address);

    /// <summary>The submission changed nothing, so the same values may be sent again.</summary>
    public Task ForgetAsync(FormSubmission form) => store.ForgetAsync(form);
}
