using Procedures.Api.Storage.Database;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>Checks that the standby, if there is one, has every commit that was reported as saved.</summary>
internal sealed class ReplicationChecks(IDatabase database) : IHealthChecks
{
    private const string Id = "replication";

    private static readonly HealthFinding Asynchronous = new(
        Id,
        Urgency.ThisWeek,
        new("Việc được báo đã ghi trước khi máy dự phòng nhận được", "Commits do not wait for the standby")
    )
    {
        Remedy = new(
            "Nếu máy chính hỏng, các việc vừa ghi có thể mất. Với Patroni, bật synchronous_mode. Nếu không dùng Patroni, đặt synchronous_standby_names và để synchronous_commit = on.",
            "If the primary fails, the latest steps can be lost. With Patroni, switch on synchronous_mode. Without it, set synchronous_standby_names and keep synchronous_commit = on."
        ),
    };

    private static readonly HealthFinding StandbyMissing = new(
        Id,
        Urgency.Now,
        new("Cơ sở dữ liệu đang chạy không có máy dự phòng", "The database is running without its standby")
    )
    {
        Remedy = new(
            "Dữ liệu mới chỉ có trên một máy. Khởi động lại máy dự phòng; “patronictl -c /etc/patroni/config.yml list” cho biết máy nào đang thiếu.",
            "New data is on one machine only. Bring the standby back; “patronictl -c /etc/patroni/config.yml list” shows which server is missing."
        ),
    };

    private static readonly HealthFinding Stalled = new(
        Id,
        Urgency.Now,
        new(
            "Không ghi được việc nào: PostgreSQL đang chờ máy dự phòng không trả lời",
            "Nothing can be saved: PostgreSQL is waiting for a standby that is not responding"
        )
    )
    {
        Remedy = new(
            "Khởi động lại máy dự phòng. Nếu máy này vừa được nâng thành máy chính, hoặc cần làm việc ngay với một máy, chạy “alter system set synchronous_standby_names = ''” rồi “select pg_reload_conf()”. Nếu dùng Patroni thì không chạy hai lệnh đó, mà xem “patronictl -c /etc/patroni/config.yml list”.",
            "Bring the standby back. If this server was just promoted, or must work alone for now, run “alter system set synchronous_standby_names = ''” and then “select pg_reload_conf()”. With Patroni, do not run these: read “patronictl -c /etc/patroni/config.yml list”."
        ),
    };

    private static readonly HealthFinding ReadOnly = new(
        Id,
        Urgency.Now,
        new("Không ghi được việc nào: đang nối vào máy dự phòng", "Nothing can be saved: this server is a standby")
    )
    {
        Remedy = new(
            "Trong Database:Postgres, ghi đủ các máy chủ và “Target Session Attributes=primary”, rồi khởi động lại.",
            "In Database:Postgres, list every server and add “Target Session Attributes=primary”, then restart."
        ),
    };

    public async Task<HealthFinding[]> RunAsync() => [FindingOf(await database.ReplicationAsync())];

    private static HealthFinding FindingOf(Replication replication) =>
        replication switch
        {
            Replication.None => HealthFinding.Fine(Id, "Không dùng máy dự phòng", "No standby is in use"),
            Replication.Synchronous => HealthFinding.Fine(
                Id,
                "Máy dự phòng xác nhận từng lần ghi",
                "The standby confirms every commit"
            ),
            Replication.Asynchronous => Asynchronous,
            Replication.StandbyMissing => StandbyMissing,
            Replication.Stalled => Stalled,
            Replication.ReadOnly => ReadOnly,
        };
}
