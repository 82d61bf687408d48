using System.Diagnostics.Metrics;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Health;

namespace Procedures.Api.Host.Operation;

/// <summary>Reports the checks of the installation as metrics. The queries block only the reader of the metrics, not the host.</summary>
internal sealed class HealthGauges
{
    public HealthGauges(IMeterFactory meters, Doctor doctor, HealthStore store)
    {
        var meter = meters.Create(StorageMetrics.Meter);
        meter.CreateObservableGauge(
            "procedures.check",
            () => doctor.CheckAsync().GetAwaiter().GetResult().Select(MeasurementOf),
            description: "The result of each health check: 0 is OK, 1 needs attention this week, 2 is urgent."
        );
        meter.CreateObservableGauge(
            "procedures.backup.age",
            () =>
                store.TimeSinceAsync(HealthStore.Backup).GetAwaiter().GetResult()?.TotalSeconds
                ?? double.PositiveInfinity,
            unit: "s",
            description: "The time since the last backup."
        );
    }

    private static Measurement<int> MeasurementOf(HealthFinding check) =>
        new((int)check.Urgency, new KeyValuePair<string, object?>("check", check.Id));
}
