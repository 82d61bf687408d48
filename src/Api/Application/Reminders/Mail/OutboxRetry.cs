namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>Decides when an email that was not accepted is tried again. It uses real time, not the clock of the cases.</summary>
internal static class OutboxRetry
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxPause = TimeSpan.FromHours(1);
    private static readonly TimeSpan GiveUpAfter = TimeSpan.FromDays(3);

    /// <summary>If an email is refused this often, each time right after others were accepted, the email itself is the cause.</summary>
    public const int MaxRefusalsAmongAccepted = 20;

    /// <summary>
    /// The delay for the email that was being sent when the server reported a server fault. The email may still be the
    /// cause, so
    /// another email goes first after the pause.
    /// </summary>
    public static TimeSpan PauseAfterServerFault(bool repeated) => repeated ? MaxPause : 2 * SendingRound.Pause;

    /// <summary>
    /// If it is unknown whether the server received an email, it is sent once more. The delay lets the server finish
    /// with the first copy.
    /// </summary>
    public static readonly TimeSpan PauseWhenInDoubt = TimeSpan.FromHours(1);

    /// <summary>The answer that the outbox shows for a message that fails within this program.</summary>
    public const string SetAsideAnswer = "Tạm gác vì lỗi; xem trang Tình trạng hệ thống";

    public static readonly TimeSpan PauseWhileSetAside = TimeSpan.FromMinutes(5);

    /// <summary>The pause after so many tries: a minute, then twice as long each time, an hour at most; null after three days of trying.</summary>
    public static TimeSpan? PauseAfter(int tries)
    {
        var pause = FirstPause;
        var waited = TimeSpan.Zero;
        for (var i = 1; i < tries; i++)
        {
            waited += pause;
            if (waited >= GiveUpAfter)
                return null;
            pause = Shorter(pause * 2, MaxPause);
        }
        return pause;
    }

    private static TimeSpan Shorter(TimeSpan a, TimeSpan b) => a < b ? a : b;
}
