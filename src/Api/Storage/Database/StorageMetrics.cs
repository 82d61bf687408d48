using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace Procedures.Api.Storage.Database;

/// <summary>Metrics for administrators. They never identify a person or a case.</summary>
public static class StorageMetrics
{
    public const string Meter = "Procedures";

    private static readonly Meter ProductMeter = new(Meter);
    private static readonly Histogram<double> Steps = ProductMeter.CreateHistogram(
        "procedures.step.duration",
        "s",
        "Step duration, from reading the case to committing it to disk.",
        advice: new InstrumentAdvice<double>
        {
            HistogramBucketBoundaries = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 15],
        }
    );
    private static readonly Counter<long> Deadlines = ProductMeter.CreateCounter<long>(
        "procedures.deadlines",
        description: "Deadlines and reminders processed."
    );
    private static readonly Counter<long> Mails = ProductMeter.CreateCounter<long>(
        "procedures.mails",
        description: "Emails by result: sent, postponed, failed."
    );

    public static void RecordStep(long started) => Steps.Record(Stopwatch.GetElapsedTime(started).TotalSeconds);

    public static void DeadlinesPassed(int count) => Deadlines.Add(count);

    public static void MailSent() => Mails.Add(1, Outcome("sent"));

    public static void MailPostponed() => Mails.Add(1, Outcome("postponed"));

    public static void MailFailed() => Mails.Add(1, Outcome("failed"));

    private static KeyValuePair<string, object?> Outcome(string outcome) => new("outcome", outcome);
}
