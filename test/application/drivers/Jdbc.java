import java.sql.DriverManager;
import java.sql.SQLException;

class Jdbc {
  public static void main(String[] args) throws SQLException {
    DriverManager.getConnection(System.getenv("DATABASE_URL")).createStatement().execute("SELECT 1");
  }
}
