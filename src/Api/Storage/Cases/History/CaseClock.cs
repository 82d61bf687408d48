using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Cases.History;

/// <summary>
/// The clock of cases. In production it is the real time. With Clock:Start set (demo and tests) it starts there and can be moved forward.
/// Sign-in, tokens, retries and keys never use it.
/// </summary>
public sealed class CaseClock(TimeProvider time, Instant? start)
{
    internal const string OffsetSetting = "clock-offset";

    private long offset;

    public bool IsMovable => start is not null;

    public Instant Now => FromReal(Real);

    /// <summary>The day in Vietnam.</summary>
    public DateOnly Today => Now.Day;

    /// <summary>The real time. Moving the clock does not change it.</summary>
    public Instant Real => Instant.From(time.GetUtcNow());

    /// <summary>A real instant as this clock shows it.</summary>
    public Instant FromReal(Instant real) => new(real.Milliseconds + Interlocked.Read(ref offset));

    /// <summary>Moves to a later instant and goes on from there.</summary>
    public async Task MoveToAsync(Instant to, SettingStore settings, CancellationToken cancel = default)
    {
        if (!IsMovable)
            throw new InvalidOperationException("This clock shows the real time.");
        if (to < Now)
            throw new ArgumentOutOfRangeException(nameof(to), "The clock can only move forward.");
        Interlocked.Exchange(ref offset, to.Milliseconds - Real.Milliseconds);
        await settings.SetAsync(OffsetSetting, offset.ToString(CultureInfo.InvariantCulture), cancel);
    }

    /// <summary>Restores the offset that the host's last run stored, or begins at the start.</summary>
    internal async Task LoadAsync(SettingStore settings, CancellationToken cancel)
    {
        if (start is not { } begin)
            return;
        if (await settings.GetAsync(OffsetSetting, cancel) is { } stored)
            Interlocked.Exchange(ref offset, long.Parse(stored, CultureInfo.InvariantCulture));
        else
            await BeginAsync(settings, cancel);
    }

    /// <summary>The date of Clock:Start, or today's real date if it is not set.</summary>
    public DateOnly FirstDay => (start ?? Real).Day;

    /// <summary>
    /// Sets an earlier time before the host accepts requests, so a demo's initial data gets past dates. <see cref="BeginAsync"/> ends this.
    /// </summary>
    public void Backdate(Instant earlier) => Interlocked.Exchange(ref offset, earlier.Milliseconds - Real.Milliseconds);

    /// <summary>Sets the clock to the start, or to the real time if no start is set.</summary>
    public async Task BeginAsync(SettingStore settings, CancellationToken cancel)
    {
        Interlocked.Exchange(ref offset, start is { } begin ? begin.Milliseconds - Real.Milliseconds : 0);
        if (IsMovable)
            await settings.SetAsync(OffsetSetting, offset.ToString(CultureInfo.InvariantCulture), cancel);
    }

    /// <summary>Parses a start time. "2026-01-05T08:00" means Vietnamese time. "now" or an empty text means the real time.</summary>
    public static Instant? Parse(string? text)
    {
        if (string.IsNullOrWhiteSpace(text) || text == "now")
            return null;
        if (
            DateTime.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.None, out var local)
            && local.Kind == DateTimeKind.Unspecified
        )
            return Instant.From(new DateTimeOffset(local, Instant.VietnamOffset));
        return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time)
            ? Instant.From(time)
            : throw new ConfigurationFaultException(
                $"Clock:Start: “{text}” không phải thời điểm; đề nghị ghi như 2026-01-05T08:00, hoặc now.",
                $"Clock:Start: '{text}' is not a valid time. Use the format 2026-01-05T08:00, or 'now'."
            );
    }
}
