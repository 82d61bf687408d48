using System.Runtime.InteropServices;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>Names the version of .NET, so that the operator can compare it with a security advisory.</summary>
internal sealed class RuntimeChecks : IHealthChecks
{
    private const string Runtime = "runtime";

    public Task<HealthFinding[]> RunAsync() => Task.FromResult<HealthFinding[]>([CheckRuntime()]);

    private static HealthFinding CheckRuntime()
    {
        var version = RuntimeInformation.FrameworkDescription;
        var isIncluded = RuntimeEnvironment.GetRuntimeDirectory() == AppContext.BaseDirectory;
        return isIncluded
            ? HealthFinding.Fine(
                Runtime,
                $"Chương trình kèm sẵn {version}, chỉ được cập nhật khi cài gói mới",
                $"The application includes {version}, which is only updated when you install a new package"
            )
            : HealthFinding.Fine(
                Runtime,
                $"Chương trình dùng {version} của máy chủ",
                $"The application uses the server's {version}"
            );
    }
}
