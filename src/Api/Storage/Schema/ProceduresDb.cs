using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Storage.Schema;

/// <summary>
/// The one model of both databases. EF Core owns the schema and the queries, and writes the <see cref="SqlMigrations"/>.
/// Steps are written by <c>IDatabase</c>.
/// </summary>
internal abstract class ProceduresDb(DbContextOptions options) : DbContext(options)
{
    public DbSet<CaseEventRow> CaseEvents => Set<CaseEventRow>();
    public DbSet<WorkItemRow> WorkItems => Set<WorkItemRow>();
    public DbSet<WorkItemAssigneeRow> WorkItemAssignees => Set<WorkItemAssigneeRow>();
    public DbSet<AccessGrantRow> Circle => Set<AccessGrantRow>();
    public DbSet<DeadlineRow> Deadlines => Set<DeadlineRow>();
    public DbSet<OutboxRow> Outbox => Set<OutboxRow>();
    public DbSet<PaperRow> Papers => Set<PaperRow>();
    public DbSet<MeetingRow> Meetings => Set<MeetingRow>();
    public DbSet<FileRow> Files => Set<FileRow>();
    public DbSet<OrganisationRow> Organisations => Set<OrganisationRow>();
    public DbSet<PersonRow> Persons => Set<PersonRow>();
    public DbSet<AccountRow> Accounts => Set<AccountRow>();
    public DbSet<AdministrationActRow> AdministrationActs => Set<AdministrationActRow>();
    public DbSet<DefinitionRow> Definitions => Set<DefinitionRow>();

    /// <summary>The cipher of the store that opened this context.</summary>
    public DataCipher Cipher { get; private set; } = new();

    public ProceduresDb With(DataCipher cipher)
    {
        Cipher = cipher;
        return this;
    }

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.ApplyConfigurationsFromAssembly(typeof(ProceduresDb).Assembly);
        SnakeCase.Apply(modelBuilder);
        RecordRow.ConfigureComputedColumns(modelBuilder.Entity<RecordRow>(), this is PostgresDb);
        if (this is not PostgresDb)
            return;
        // Prefixes of paths and folded words are compared byte by byte, as SQLite does; then the indexes serve them.
        foreach (
            var text in modelBuilder
                .Model.GetEntityTypes()
                .SelectMany(table => table.GetProperties())
                .Where(column => column.ClrType == typeof(string))
        )
            text.SetCollation("C");
        modelBuilder.Entity<PaperRow>().Property(row => row.State).Metadata.SetCollation("C");
        // Leaves free space on each database page, so that a case's row can be updated in place.
        modelBuilder.Entity<CaseRow>().HasStorageParameter("fillfactor", 80);

        // With this small BRIN index, a large installation need not scan the events of all years. SQLite has no such
        // index.
        modelBuilder
            .Entity<CaseEventRow>()
            .HasIndex(row => row.At)
            .HasMethod("brin")
            .HasDatabaseName("ix_case_events_at");
    }

    protected override void ConfigureConventions(ModelConfigurationBuilder configurationBuilder)
    {
        if (this is SqliteDb)
            configurationBuilder.Properties<CaseId>().HaveConversion<CaseIdAsBytes>();
        else
            configurationBuilder.Properties<CaseId>().HaveConversion<CaseIdAsUuid>();
        configurationBuilder.Properties<PersonId>().HaveConversion<PersonIdAsNumber>();
        configurationBuilder.Properties<OrganisationId>().HaveConversion<OrganisationIdAsNumber>();
        configurationBuilder.Properties<Instant>().HaveConversion<InstantAsMilliseconds>();
        configurationBuilder.Properties<CaseStatus>().HaveConversion<EnumAsId<CaseStatus>>();
        configurationBuilder.Properties<PaperState>().HaveConversion<EnumAsId<PaperState>>();
        configurationBuilder.Properties<Confidentiality>().HaveConversion<int>();
    }
}

// One context for each database, so that each has its own model snapshot.
internal sealed class SqliteDb(DbContextOptions<SqliteDb> options) : ProceduresDb(options);

internal sealed class PostgresDb(DbContextOptions<PostgresDb> options) : ProceduresDb(options);
